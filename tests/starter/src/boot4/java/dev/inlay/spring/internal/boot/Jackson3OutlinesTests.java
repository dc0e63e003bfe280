package dev.inlay.spring.internal.boot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.inlay.internal.json.TypeOutline;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class Jackson3OutlinesTests {

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Card.class))
    interface Payment {}

    record Card(int cents) implements Payment {}

    @Test
    void aSubtypeWithoutANameHasTheIdThatTheMapperWrites() {
        JsonMapper mapper = JsonMapper.builder().build();
        String id = mapper.valueToTree(new Card(1)).get("@type").asString();

        assertThat(new Jackson3Outlines(mapper).of(Payment.class))
                .isEqualTo(new TypeOutline.Subtypes("@type", Map.of(id, Card.class)));
    }
}
