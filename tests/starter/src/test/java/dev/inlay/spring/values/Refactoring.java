package dev.inlay.spring.values;

import java.util.Locale;

/** A change of the fields of a stored record between the old and the new version of an application. */
public enum Refactoring {
    RENAME(new Fields("Integer amount", "500", "[500]"), new Fields("Integer cents", "700", "[700]")),
    RENAME_WITH_ALIAS(
            new Fields("Integer amount", "500", "[500]"),
            new Fields("@JsonAlias(\"amount\") Integer cents", "700", "[700]")),
    ADD(
            new Fields("Integer amount", "500", "[500]", "[500, null]"),
            new Fields("Integer amount, String note", "700, \"gift\"", "[700, gift]", "[700]")),
    REMOVE(
            new Fields("Integer amount, String note", "500, \"gift\"", "[500, gift]", "[500]"),
            new Fields("Integer amount", "700", "[700]", "[700, null]")),
    WIDEN(new Fields("Integer amount", "500", "[500]", "[500.0]"), new Fields("Double amount", "19.9", "[19.9]")),
    NARROW(new Fields("Double amount", "19.9", "[19.9]"), new Fields("Integer amount", "700", "[700]", "[700.0]")),
    TO_LIST(
            new Fields("String tag", "\"red\"", "[red]"),
            new Fields("List<String> tag", "List.of(\"red\", \"big\")", "[[red, big]]")),
    /** The new version has a naming strategy, which changes no name of the other records. */
    SNAKE_CASE(new Fields("Integer netAmount", "500", "[500]"), new Fields("Integer netAmount", "700", "[700]")),
    WRAP(new Fields("String city", "\"Bonn\"", "[Bonn]"), new Fields("City city", "new City(\"Ulm\")", "[Ulm]")),
    WRAP_WITH_JSON_VALUE(
            new Fields("String city", "\"Bonn\"", "[Bonn]"),
            new Fields("PlainCity city", "new PlainCity(\"Ulm\")", "[Ulm]"));

    /**
     * @param declarations the components of the record, in Java
     * @param arguments the values that this version writes, in Java
     * @param whole those values as this version prints them
     * @param wholeForOther the same in the fields that the other version has
     */
    record Fields(String declarations, String arguments, String whole, String wholeForOther) {

        Fields(String declarations, String arguments, String whole) {
            this(declarations, arguments, whole, whole);
        }
    }

    @SuppressWarnings("ImmutableEnumChecker") // It has only texts.
    private final Fields before;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Fields after;

    Refactoring(Fields before, Fields after) {
        this.before = before;
        this.after = after;
    }

    Fields fieldsOf(Shop.Version version) {
        return version == Shop.Version.OLD ? before : after;
    }

    /** Begins the names of its topic, its actor and so on. */
    String label() {
        return name().toLowerCase(Locale.ROOT).replace("_", "");
    }
}
