package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;

/** The HTTP routes of one building block. */
public interface HttpBlock {

    /** The routes. They exist even if no component is configured, and return an error then. */
    List<Route> routes();

    /** Writes the building block's fields in the response of {@code GET /v1.0/metadata}. */
    default void writeMetadata(JsonGenerator json) throws IOException {}
}
