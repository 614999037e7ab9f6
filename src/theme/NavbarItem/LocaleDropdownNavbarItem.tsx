import { LanguageSwitch } from "@site/src/theme/site/language-switch.tsx";

export default LanguageSwitch;
