// `npm start`: prints the address at once, shows the progress of the installation and the build there, and then serves the site.
import { main, runWithLines } from "../run.mjs";
import { afterLine, isReady, NOTHING_BUILT } from "./build-progress.mjs";
import { progressPage } from "./progress-page.mjs";
import { chosenPort, serveSite } from "./serve-site.mjs";

await main(async () => {
  let progress = NOTHING_BUILT;
  const site = await serveSite(chosenPort(), (directory, languages) =>
    isReady(progress, directory) ? undefined : progressPage(progress, directory, languages),
  );
  console.log(`Open ${site.url} now. It shows the progress, and then the book.`);
  // Some steps block their process, so the build has its own.
  const code = await runWithLines(process.execPath, ["src/tools/site/build.mjs"], {}, (line) => {
    console.log(line);
    progress = afterLine(progress, line);
  });
  progress = { ...progress, status: code === 0 ? "finished" : "failed" };
  if (code === 0) console.log(`kube-workbook is ready: ${site.url}`);
  else console.error(`${site.url} shows this error too. Press Ctrl+C, correct it, and run npm start again.`);
  // In CI, no reader would open the page or stop the server.
  if (code !== 0 && process.env["CI"] !== undefined) site.close();
  process.exitCode = code === 0 ? 0 : 1;
});
