import { SearchBar } from "@site/src/features/book/search/search-bar.tsx";

export default SearchBar;
