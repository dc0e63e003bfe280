package dev.inlay.spring.internal.boot;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads without Jackson's default limit for the length of strings, because the runtime already limits the size of bodies, and a value that
 * was saved must be readable. A limit that the application has set stays.
 */
final class Jackson3LongStrings {

    private Jackson3LongStrings() {}

    static @Nullable Object read(JsonMapper mapper, byte[] json, JavaType type) {
        StreamReadConstraints constraints = mapper.tokenStreamFactory().streamReadConstraints();
        int limit = constraints.getMaxStringLength();
        if (json.length <= limit || limit != StreamReadConstraints.defaults().getMaxStringLength()) {
            return mapper.readValue(json, type);
        }
        JsonFactory unlimited = mapper.tokenStreamFactory()
                .rebuild()
                .streamReadConstraints(
                        constraints.rebuild().maxStringLength(Integer.MAX_VALUE).build())
                .build();
        // A mapper cannot be copied with another factory. Its context gives the parser the mapper's features and
        // deserializers.
        try (JsonParser ofMapper = mapper.createParser(new byte[0]);
                JsonParser parser = unlimited.createParser(ofMapper.objectReadContext(), json)) {
            return mapper.readValue(parser, type);
        }
    }
}
