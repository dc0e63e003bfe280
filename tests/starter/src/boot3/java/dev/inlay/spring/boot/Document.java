package dev.inlay.spring.boot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.math.BigDecimal;

/** A value with a tree of Jackson. Each generation of Spring Boot has this class. */
public record Document(JsonNode tree) {

    public static Document of(BigDecimal sum) {
        return new Document(
                JsonNodeFactory.instance.objectNode().put("ratio", 0.1).put("sum", sum));
    }
}
