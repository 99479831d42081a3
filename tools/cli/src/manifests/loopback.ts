/** Matches host names and IP addresses of the local machine, such as `localhost` and `127.0.0.1`. */
const LOOPBACK = /^(?:localhost|.*\.localhost|127(?:\.\d+){3}|\[?::1\]?|0\.0\.0\.0|\[?::\]?)$/;

export const isLoopback = (hostname: string): boolean => LOOPBACK.test(hostname);
