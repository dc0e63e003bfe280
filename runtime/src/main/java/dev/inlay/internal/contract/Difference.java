package dev.inlay.internal.contract;

import java.util.List;
import java.util.stream.Collectors;

/**
 * One way in which the shape of a reader differs from the shape with which a value was written.
 *
 * @param path of the object that has the field or parameter; otherwise of the value itself
 * @param name the field, the constant or the subtype; for {@link Type#RETYPED}, the type that was written
 * @param others for {@link Type#RENAMED}, the new fields beside it; for {@link Type#RETYPED}, the reader's type
 * @param isParameter whether the field is a parameter of a method
 */
record Difference(Type type, ValuePath path, String name, List<String> others, boolean isParameter) {

    enum Type {
        /** The reader has a field that the value lacks, and gets null or zero. */
        ADDED,
        /** The same, but the mapper fails without it. */
        REQUIRED,
        /** The reader lacks a field, and drops its value. */
        REMOVED,
        /** The same, but the mapper fails on it. */
        REJECTED,
        /** The reader lacks a field and has new ones beside it, so a value may be meant for one of those. */
        RENAMED,
        /** The reader has a type that cannot hold each value of the former one. */
        RETYPED,
        /** The reader lacks a constant of an enum. */
        UNKNOWN_CONSTANT,
        /** The reader lacks a subtype. */
        UNKNOWN_SUBTYPE
    }

    Difference as(Type other) {
        return new Difference(other, path, name, List.of(), isParameter);
    }

    /**
     * A reader means to do without a field that it has removed, and to fill in one that it has added. An older reader means neither.
     *
     * @param isWriterNewer as after a rollback, or on an old instance during a deployment
     */
    boolean mayHarm(WorkKind kind, boolean isWriterNewer) {
        return switch (type) {
            case ADDED -> isWriterNewer && !kind.failsCalls();
            case REMOVED -> isWriterNewer;
            default -> true;
        };
    }

    /** Whether this is a new field that one of these differences takes for the new name of another. */
    boolean isSuccessorIn(List<Difference> all) {
        return type == Type.ADDED && followsRenameIn(all);
    }

    /** Whether this is such a field, but one that the mapper requires. The rename is then the cause to name. */
    boolean isRequiredSuccessorIn(List<Difference> all) {
        return type == Type.REQUIRED && followsRenameIn(all);
    }

    private boolean followsRenameIn(List<Difference> all) {
        return all.stream()
                .anyMatch(
                        other -> other.type == Type.RENAMED && other.path.equals(path) && other.others.contains(name));
    }

    /** Whether both concern the same field. */
    boolean isAt(Difference other) {
        return name.equals(other.name) && path.toString().equals(other.path.toString());
    }

    /** As {@code the field 'order.amount'}. */
    String field() {
        return "the " + noun() + " '" + path.then(name) + "'";
    }

    String noun() {
        return isParameter ? "parameter" : "field";
    }

    /** As {@code 'order.amount'} or {@code the value}. */
    String place() {
        List<ValuePath.Step> steps = path.steps();
        // That path ends with the subtype itself.
        String text = new ValuePath(steps.subList(0, steps.size() - (type == Type.UNKNOWN_SUBTYPE ? 1 : 0))).toString();
        return text.isEmpty() ? "the value" : isParameter ? "the parameter '" + text + "'" : "'" + text + "'";
    }

    /** What the reader does not understand, as a clause. It has nothing of a stored value but names from the code. */
    String problem() {
        return switch (type) {
            case ADDED -> "it lacks " + field() + ", for which this code would get null or zero";
            case REQUIRED -> "it lacks " + field() + ", which this code requires";
            case REMOVED, REJECTED -> "it has " + field() + ", which this code lacks";
            case RENAMED -> "it has " + field() + ", and this code has " + quotedOthers() + " instead";
            case RETYPED -> place() + " was stored as " + name + ", and does not fit " + others.get(0);
            case UNKNOWN_CONSTANT -> place() + " has the constant " + name + ", which this code lacks";
            case UNKNOWN_SUBTYPE -> place() + " has the subtype " + name + ", which this code lacks";
        };
    }

    String quotedOthers() {
        return others.stream().map(other -> "'" + other + "'").collect(Collectors.joining(" and "));
    }

    /** The change of the reader's code that lets it go on. */
    String cure() {
        String ignore =
                "annotate the " + (isParameter ? "method" : "class") + " with @JsonIgnoreProperties(\"" + name + "\")";
        return switch (type) {
            case ADDED, REQUIRED -> "make the " + noun() + " optional, with a type such as Integer instead of int";
            case REMOVED, REJECTED -> "if the value is not needed, " + ignore;
            case RENAMED ->
                "if it was renamed, annotate the new " + noun() + " with @JsonAlias(\"" + name
                        + "\"); if the value is not needed, " + ignore;
            case RETYPED ->
                others.contains(ShapeComparison.WRAPPER)
                        ? "annotate that field with @JsonValue"
                        : "keep the type " + name + ", and add a " + noun() + " with another name for the new type";
            case UNKNOWN_CONSTANT -> "keep the constant, or annotate its successor with @JsonAlias(\"" + name + "\")";
            case UNKNOWN_SUBTYPE ->
                "keep the subtype, or add \"" + name + "\" to the names of its successor in @JsonSubTypes.Type";
        };
    }
}
