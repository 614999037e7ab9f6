/** Components of Docusaurus's theme that every page would download, although nothing in the site turns them on. */
export const UNUSED_THEME: readonly string[] = [
  // Versions of the documents
  "DocVersionBadge",
  "DocVersionBanner",
  "NavbarItem/DocsVersionDropdownNavbarItem",
  "NavbarItem/DocsVersionNavbarItem",
  // Drafts and unlisted pages
  "ContentVisibility",
  // What docusaurus.config.ts and sidebars.ts do not use
  "AnnouncementBar",
  "DocBreadcrumbs",
  "DocRoot/Layout/Sidebar/ExpandButton",
  "DocSidebar/Desktop/CollapseButton",
  "DocSidebarItem/Html",
  "Footer/Links/MultiColumn",
  "Footer/Logo",
  "NavbarItem/DocNavbarItem",
  "NavbarItem/DocSidebarNavbarItem",
  "NavbarItem/HtmlNavbarItem",
];
