package dev.inlay.internal.job.model;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.inlay.internal.job.store.ListedData;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads the entries in the type of a job's data, which is a prefix and a JSON object. */
public final class TypeEntries {

    public static final String PREFIX = "inlay.dev/context;";

    private static final JsonFactory JSON = new JsonFactory();

    private TypeEntries() {}

    /**
     * Null if the type has no such entry. It is parsed only if it may have one.
     *
     * @param type may be cut off, as in {@link ListedData}
     */
    public static @Nullable String find(String type, String name) {
        if (!type.startsWith(PREFIX) || !type.contains(name)) {
            return null;
        }
        try (JsonParser entries = JSON.createParser(type.substring(PREFIX.length()))) {
            entries.nextToken();
            for (String entry = entries.nextFieldName(); entry != null; entry = entries.nextFieldName()) {
                if (entries.nextToken() == JsonToken.VALUE_STRING && entry.equals(name)) {
                    return entries.getText();
                }
                entries.skipChildren();
            }
            return null;
        } catch (IOException cutOff) {
            return null;
        }
    }
}
