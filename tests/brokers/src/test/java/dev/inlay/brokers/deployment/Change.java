package dev.inlay.brokers.deployment;

import java.util.List;

/** A change of the components of a record, or of the parameters of a method. */
enum Change {
    ADD(List.of(Part.CENTS), List.of(Part.CENTS, new Part("Integer tip", "tip", "30"))),
    REMOVE(List.of(Part.CENTS, new Part("Integer tip", "tip", "30")), List.of(Part.CENTS)),
    RENAME(
            List.of(Part.CENTS),
            List.of(new Part("int amount", "cents", "700")),
            List.of(new Part("@JsonAlias(\"cents\") int amount", "cents", "700"))),
    REORDER(List.of(Part.CENTS, Part.COUNT), List.of(Part.COUNT, Part.CENTS)),
    RETYPE(List.of(Part.PRICE), List.of(new Part("int price", "price", "20")), List.of(Part.PRICE)),
    CONSTANT(
            List.of(new Part("Method method", "method", "CARD")),
            List.of(new Part("Method method", "method", "WALLET")));

    /**
     * @param declaration ends with the name
     * @param meaning is the same in all versions
     * @param value what this version stores, as Java code
     */
    record Part(String declaration, String meaning, String value) {

        static final Part CENTS = new Part("int cents", "cents", "500");
        static final Part COUNT = new Part("int count", "count", "3");
        static final Part PRICE = new Part("double price", "price", "19.9");

        String name() {
            return declaration.substring(declaration.lastIndexOf(' ') + 1);
        }
    }

    @SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
    private final List<List<Part>> versions;

    Change(List<Part> before, List<Part> after) {
        this(before, after, after);
    }

    Change(List<Part> before, List<Part> after, List<Part> cured) {
        this.versions = List.of(before, after, cured);
    }

    List<Part> parts(Version version) {
        return versions.get(version.ordinal());
    }
}
