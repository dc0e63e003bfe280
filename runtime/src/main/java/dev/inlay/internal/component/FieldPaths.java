package dev.inlay.internal.component;

/** The paths of fields in messages. Long names are cut, because the path of every field below them repeats them. */
final class FieldPaths {

    private static final int MAX_NAME_LENGTH = 100;

    private FieldPaths() {}

    /** @param parent empty for the document */
    static String child(String parent, String name) {
        return parent.isEmpty() ? shortened(name) : parent + "." + shortened(name);
    }

    static String shortened(String name) {
        return name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, MAX_NAME_LENGTH) + "...";
    }
}
