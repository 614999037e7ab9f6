import Link from "@docusaurus/Link";
import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import { Demo } from "../features/book/home/demo.tsx";
import { Subjects } from "../features/book/home/subjects.tsx";
import { Resume } from "../features/progress/resume.tsx";
import { gap } from "../text/join.ts";
import { homeText } from "../text/home.ts";

/** The home page: an introduction beside a live cluster, and the subjects to play. */
export default function Home(): ReactNode {
  return (
    <Layout description={homeText.description()}>
      <main className="home">
        <div className="home-first">
          <h1>{homeText.title()}</h1>
          <Demo />
          <div className="home-intro">
            <p className="home-lead">{homeText.lead()}</p>
            <p className="home-ways">
              <Resume />
              <Link to="/start/">{homeText.ways()}</Link>
            </p>
            <div className="entrances">
              <a className="home-to-subjects" href="#subjects">
                <b>{homeText.subjects()}</b>
              </a>
              <Link to="/claims/">
                <b>{homeText.notes()}</b> {homeText.notesText()}
              </Link>
              <Link to="/packet/">
                <b>{homeText.packet()}</b> {homeText.packetText()}
              </Link>
            </div>
            <p className="home-practice">
              {homeText.practice() + gap()}
              <Link to="/questions/">{homeText.questions()}</Link> ·{" "}
              <Link to="/incidents/">{homeText.incidents()}</Link> · <Link to="/exam/">{homeText.exams()}</Link> ·{" "}
              <Link to="/drill/">{homeText.drill()}</Link>
            </p>
          </div>
        </div>
        <section id="subjects" className="home-explore">
          <h2>{homeText.subjects()}</h2>
          <Subjects />
          <Link to="/explore/">{homeText.exploreAll()}</Link>
        </section>
        <ul className="home-more">
          <li>
            <h2>{homeText.behaviour()}</h2>
            <p>{homeText.behaviourText()}</p>
          </li>
          <li>
            <h2>{homeText.true()}</h2>
            <p>{homeText.trueText()}</p>
          </li>
          <li>
            <h2>{homeText.cli()}</h2>
            <p>
              {homeText.cliText() + gap()}
              <Link to="/guide/install/">{homeText.manual()}</Link>
            </p>
            <pre>
              <span>workbook start probes/slow-starter</span>
              <span>workbook grade probes/slow-starter</span>
            </pre>
          </li>
        </ul>
      </main>
    </Layout>
  );
}
