package dev.inlay.spring.boot;

import java.math.BigDecimal;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** A value with a tree of Jackson. Each generation of Spring Boot has this class. */
public record Document(JsonNode tree) {

    public static Document of(BigDecimal sum) {
        return new Document(
                JsonNodeFactory.instance.objectNode().put("ratio", 0.1).put("sum", sum));
    }
}
