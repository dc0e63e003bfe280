package dev.inlay.internal.json;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import org.jspecify.annotations.Nullable;

/** Describes the expected JSON in error messages, without naming Java types. */
public final class JsonErrorText {

    private JsonErrorText() {}

    /** The JSON type that corresponds to a standard Java type; null for other classes, whose names the user knows. */
    public static @Nullable String of(JavaType type) {
        if (type.isMapLikeType()) {
            return "a JSON object" + (type.getContentType().isJavaLangObject() ? "" : " of the expected values");
        } else if (type.isCollectionLikeType() || type.isArrayType()) {
            return "a JSON list" + (type.getContentType().isJavaLangObject() ? "" : " of the expected values");
        }
        return null;
    }

    /** The position at which the parser stopped; empty if unknown. */
    public static String position(JsonProcessingException e) {
        JsonLocation location = e.getLocation();
        return location == null || location.getLineNr() < 1
                ? ""
                : " (line " + location.getLineNr() + ", column " + location.getColumnNr() + ")";
    }
}
