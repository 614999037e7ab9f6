import { useLocation } from "@docusaurus/router";
import useDocusaurusContext from "@docusaurus/useDocusaurusContext";
import { type MouseEvent, type ReactNode, useEffect } from "react";
import { DOCK_KEY, DOCK_OPEN } from "../../workbench/dock/root-attributes.ts";
import { carryPosition, restorePosition } from "./scroll-position.ts";

/** The navbar's links to this page in the other languages. `mobile` is set in the menu of a narrow window. */
export function LanguageSwitch({ mobile = false }: { readonly mobile?: boolean }): ReactNode {
  const { siteConfig, i18n } = useDocusaurusContext();
  const page = useLocation().pathname.slice(siteConfig.baseUrl.length);
  useEffect(restorePosition, []);
  const others = Object.entries(i18n.localeConfigs).filter(([locale]) => locale !== i18n.currentLocale);
  return others.map(([locale, { baseUrl, label, htmlLang }]) => {
    const className = mobile ? "menu__link" : "navbar__item navbar__link language-switch";
    const link = (
      <a
        key={locale}
        className={className}
        href={baseUrl + page}
        lang={htmlLang}
        hrefLang={htmlLang}
        onClick={carryPageState}
      >
        {label}
      </a>
    );
    return mobile ? (
      <li key={locale} className="menu__list-item">
        {link}
      </li>
    ) : (
      link
    );
  });
}

/** The query has the open lab or an explorable's settings. */
function carryPageState({ currentTarget: link }: MouseEvent<HTMLAnchorElement>): void {
  link.search = location.search;
  link.hash = carryPosition(link.pathname);
  try {
    if (document.documentElement.hasAttribute(DOCK_OPEN)) sessionStorage.setItem(DOCK_KEY + link.pathname, "open");
    else sessionStorage.removeItem(DOCK_KEY + link.pathname);
  } catch {
    // Without storage, the other page opens without its cluster.
  }
}
