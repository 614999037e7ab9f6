// Has Node.js load the site's configuration, once for each language. Docusaurus's own loader would first spend seconds on compiling its imports with Babel.
module.exports = async () => {
  const language = process.env["DOCUSAURUS_CURRENT_LOCALE"];
  return (await import(`../../../docusaurus.config.ts?${language}`)).default;
};
