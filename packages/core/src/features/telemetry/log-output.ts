import { constants, fstatSync, openSync, writeSync } from "node:fs";

const STDOUT_FD = 1;

/** Limit on the memory of unread lines. The line that crosses it is kept, so that no line is too long to be logged. */
const MAX_BACKLOG_BYTES = 32 * 1024 * 1024;
/** The memory that a Buffer takes in addition to its content, rounded up. */
const LINE_OVERHEAD_BYTES = 512;

/** A reader that accepts nothing for this long has stopped, and isn't waited for. */
const STALL_MS = 1_000;
/** The time that a reader gets to read half of a full backlog before lines are dropped. */
const CATCH_UP_MS = 1_000;
/** The time that a reader gets for the last lines when the process exits. */
const EXIT_MS = 5_000;
const MAX_RETRY_MS = 100;

/**
 * Writes lines to standard output, and keeps a bounded backlog of those that the reader hasn't accepted yet.
 *
 * pino's destination and `process.stdout` don't fit: both keep the process alive until their output is read, and
 * neither can write its backlog without the event loop, as it must during a burst and at exit.
 */
export class LogOutput {
  readonly #fd = openStandardOutput();
  readonly #backlog = new Set<Buffer>();
  #backlogBytes = 0;
  /** How much of the backlog's first line is written. */
  #offset = 0;
  /** When the reader last accepted data, on the clock of `performance.now()`. */
  #acceptedAt = performance.now();
  #isRetryScheduled = false;
  #droppedLines = 0;
  #reportDropped: (lines: number) => void = () => {};
  #isClosed = false;
  #exitDeadline: number | undefined;

  constructor() {
    process.on("exit", () => {
      this.#acceptedAt = performance.now();
      this.#exitDeadline = this.#acceptedAt + EXIT_MS;
      this.#waitForReader(0, this.#exitDeadline);
    });
  }

  /** @param reportDropped - logs how many lines were dropped, once there is room again */
  write(line: string, reportDropped: (lines: number) => void): void {
    if (this.#isClosed) return;
    if (!this.#makeRoom()) {
      this.#droppedLines++;
      this.#reportDropped = reportDropped;
      return;
    }
    if (this.#backlog.size === 0 && this.#writeDirectly(line)) return;
    // Bypass Node's pool, where a short line would retain a whole slab.
    const bytes = Buffer.allocUnsafeSlow(Buffer.byteLength(line));
    bytes.write(line);
    this.#backlog.add(bytes);
    this.#backlogBytes += bytes.length + LINE_OVERHEAD_BYTES;
    // A line from another listener of the `exit` event gets no retry.
    if (this.#exitDeadline === undefined) this.#flush();
    else this.#waitForReader(0, this.#exitDeadline);
  }

  /** Returns whether the reader has accepted the whole line, which then needs no copy. */
  #writeDirectly(line: string): boolean {
    let written = 0;
    try {
      written = writeSync(this.#fd, line);
    } catch {
      // `#flush` tries again, and handles the error.
    }
    if (written === Buffer.byteLength(line)) return true;
    this.#offset = written;
    this.#acceptedAt = performance.now();
    return false;
  }

  /** Returns whether the backlog can take another line. After a drop, it can't until half of it has been read. */
  #makeRoom(): boolean {
    if (this.#droppedLines > 0) {
      this.#flush();
      return this.#droppedLines === 0;
    }
    if (this.#backlogBytes < MAX_BACKLOG_BYTES) return true;
    // A burst can outrun any reader, so wait for one that is still reading.
    return this.#waitForReader(MAX_BACKLOG_BYTES / 2, performance.now() + CATCH_UP_MS);
  }

  /** Writes as much as the reader accepts right now, and schedules the rest. */
  #flush(): void {
    try {
      for (const bytes of this.#backlog) {
        while (this.#offset < bytes.length) {
          this.#offset += writeSync(this.#fd, bytes, this.#offset);
          this.#acceptedAt = performance.now();
        }
        this.#offset = 0;
        this.#backlog.delete(bytes);
        this.#backlogBytes -= bytes.length + LINE_OVERHEAD_BYTES;
      }
    } catch (error) {
      // Any other error can pass, such as EAGAIN from a full pipe, or ENOSPC from a full disk.
      if ((error as NodeJS.ErrnoException).code === "EPIPE") return this.#close();
      this.#retryLater();
    }
    if (this.#droppedLines > 0 && this.#backlogBytes <= MAX_BACKLOG_BYTES / 2) {
      const lines = this.#droppedLines;
      this.#droppedLines = 0;
      this.#reportDropped(lines);
    }
  }

  #retryLater(): void {
    if (this.#isRetryScheduled) return;
    this.#isRetryScheduled = true;
    const retry = (): void => {
      this.#isRetryScheduled = false;
      this.#flush();
    };
    setTimeout(retry, Math.min(performance.now() - this.#acceptedAt, MAX_RETRY_MS)).unref();
  }

  /** Blocks until the backlog has at most `targetBytes`. Returns false if the reader has stopped or is too slow. */
  #waitForReader(targetBytes: number, deadline: number): boolean {
    const sleeper = new Int32Array(new SharedArrayBuffer(4));
    for (this.#flush(); this.#backlogBytes > targetBytes; this.#flush()) {
      if (performance.now() > Math.min(deadline, this.#acceptedAt + STALL_MS)) return false;
      Atomics.wait(sleeper, 0, 0, 0.2);
    }
    return true;
  }

  #close(): void {
    this.#isClosed = true;
    this.#backlog.clear();
    this.#backlogBytes = 0;
  }
}

/** Returns a file descriptor for standard output, on which a write fails with EAGAIN instead of waiting for a reader. */
function openStandardOutput(): number {
  // Creating `process.stdout` makes a pipe or a socket non-blocking.
  void process.stdout;
  try {
    // A child process that inherits it undoes that, and would fail if we redid it.
    // On Linux, this opens a descriptor with independent flags.
    if (fstatSync(STDOUT_FD).isFIFO()) {
      return openSync(`/proc/self/fd/${STDOUT_FD}`, constants.O_WRONLY | constants.O_NONBLOCK);
    }
  } catch {
    // Other systems have no /proc, and the pipe may belong to another user.
  }
  return STDOUT_FD;
}
