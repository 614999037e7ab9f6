ports:
  desk-shop: { shared: kept, own: kept }
  phone-shop: { shared: another, own: kept }
  phone-news: { shared: another, own: kept }
  tablet-shop: { shared: another, own: kept }
  desk-news: { shared: kept, own: kept }
callers: 1
