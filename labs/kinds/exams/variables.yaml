# Every template has these variables. Stored attempts depend on them, so never change a list.
namespace: [amber, basalt, cedar, delta, ember, fjord, garnet, harbor, indigo, juniper, kestrel, lagoon]
elsewhere: [maple, nickel, onyx, pumice, quartz, raven, sierra, tundra]
app: [billing, catalog, checkout, invoices, ledger, orders, pricing, reviews, search, shipping]
other: [archive, dashboard, exporter, importer, notifier, profiles, reports, tracker]
