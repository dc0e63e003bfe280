package dev.inlay.dashboard.internal.page;

/** Appends parameters to a path that has no query. */
final class QueryBuilder {

    private final StringBuilder address;
    private char separator = '?';

    QueryBuilder(String path) {
        this.address = new StringBuilder(path);
    }

    /** @param name needs no encoding */
    void addParam(String name, String value) {
        address.append(separator).append(name).append('=').append(Links.encode(value));
        separator = '&';
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
