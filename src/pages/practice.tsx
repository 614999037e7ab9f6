import Link from "@docusaurus/Link";
import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import { DOORS } from "../features/book/practice/doors.ts";
import "../features/book/practice/doors.lazy.css";
import { useDueCount } from "../features/progress/use-summary.ts";
import { activitiesText } from "../text/activities.ts";
import { Emblem } from "../ui/emblem.tsx";

/** Three doors, each with the other activities of its kind below it. */
export default function PracticePage(): ReactNode {
  const due = useDueCount();
  return (
    <Layout title={activitiesText.title()} description={activitiesText.lead()}>
      <main className="plain-page activities" data-styles="overview-css" data-pagefind-ignore="">
        <h1>{activitiesText.title()}</h1>
        <div className="doors">
          {DOORS.map(({ id, path, others }) => (
            <section key={id} data-door={id}>
              <Link to={path}>
                <Emblem name={id} />
                <h2>{activitiesText[`door.${id}`]()}</h2> <p>{activitiesText[`purpose.${id}`]()}</p>{" "}
                <b>{activitiesText[`enter.${id}`]()}</b>
              </Link>
              <ul>
                {others.map((activity) => (
                  <li key={activity}>
                    <Link to={`/${activity}/`}>
                      {activitiesText[`name.${activity}`]()}{" "}
                      {activity === "review" && due > 0 ? <b>{activitiesText.due({ count: due })}</b> : null}
                    </Link>
                    <p>{activitiesText[`purpose.${activity}`]()}</p>
                  </li>
                ))}
              </ul>
            </section>
          ))}
        </div>
        <Link to="/guide/learn/">{activitiesText.manual()}</Link>
      </main>
    </Layout>
  );
}
