import i18n from "@generated/i18n";

/** The base URL without the language. The files that all languages share are below it. */
export const SITE_ROOT: string = i18n.localeConfigs[i18n.defaultLocale]?.baseUrl ?? "/";
