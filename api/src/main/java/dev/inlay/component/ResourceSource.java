package dev.inlay.component;

/**
 * Where a resource is defined, for messages.
 *
 * @param location the file, or a description such as {@code inlay.components.statestore}
 * @param document the number of the document in the file, from 1; 0 if it is not a file
 */
public record ResourceSource(String location, int document) {

    /** A source that is not a file. */
    public static ResourceSource of(String location) {
        return new ResourceSource(location, 0);
    }

    @Override
    public String toString() {
        return document > 1 ? location + " (document " + document + ")" : location;
    }
}
