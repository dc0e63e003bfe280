package dev.inlay.services.mongodb;

import java.util.Map;

/** What daprd and Inlay write for each other, and what the fixture {@code documents.txt} holds. */
final class SharedValues {

    /** By key. The fields are sorted, since daprd sorts them when it reads. */
    static final Map<String, String> JSON = Map.of(
            "object", "{\"age\":42,\"city\":\"Zürich\",\"more\":{\"none\":null,\"rate\":0.1},\"tags\":[\"a\",true]}",
            "array", "[1,\"two\",{\"three\":[3.5]}]",
            "string", "\"say \\\"hi\\\"\\n\"",
            "whole", "1234567890123",
            "fraction", "-1.5e-7",
            "boolean", "true",
            "null", "null");

    /** BSON has no such numbers. */
    static final String EXACT = "{\"price\":19.90}";

    private SharedValues() {}

    static byte[] binary() {
        return new byte[] {0, -1, -2, 'a', -128, 0, -61};
    }
}
