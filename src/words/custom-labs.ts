import { translate } from "@docusaurus/Translate";

/** The text of the page that shows a teacher's own labs. */
export const words = {
  title: (): string => translate({ id: "customLabs.title", message: "Custom labs" }),
  description: (): string =>
    translate({ id: "customLabs.description", message: "Labs that were written for your course." }),
  loading: (): string => translate({ id: "customLabs.loading", message: "Loading the labs…" }),
  none: (): string =>
    translate({
      id: "customLabs.none",
      message: "This site has no custom labs. To show yours here, run `workbook read --labs DIR`.",
    }),
};
