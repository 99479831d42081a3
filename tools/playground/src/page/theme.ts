/** Where VitePress stores the site's theme: `light`, `dark`, or `auto` for that of the operating system. */
const STORAGE_KEY = "vitepress-theme-appearance";

/** Uses the theme that the user has chosen on the site, and follows changes in the embedding page or another tab. */
export function followSiteTheme(): void {
  const update = () => {
    const theme = readTheme();
    document.documentElement.style.colorScheme = theme === "light" || theme === "dark" ? theme : "";
  };
  addEventListener("storage", update);
  update();
}

function readTheme(): string | null {
  try {
    return localStorage.getItem(STORAGE_KEY);
  } catch {
    // The browser blocks the storage.
    return null;
  }
}
