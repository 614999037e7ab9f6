version: 1
roles: [ingress, worker]
variables:
  ns: [photos, gallery, albums, pictures]
  team: [photos, sharing]
  web: [gallery-web, viewer, edge]
  api: [library, photo-api, catalog]
  db: [metadata-db, library-db, pg]
  worker: [thumbnailer, resizer, renderer]
  workerNs: [media, imaging]
  host: [photos.example.com, my.albums.example]
  dbUser: [photos, library]
  dbName: [photos, metadata]
  table: photos
  secondTable: [comments, shares]
  settings: [{ thumbnail-width: "320", format: webp }, { thumbnail-width: "480", format: avif }]
  record: { from: 2000, to: 8999 }
columns: file text
rows: [IMG_<<record>>.jpg, harbor-at-dawn.jpg, graduation.jpg]
