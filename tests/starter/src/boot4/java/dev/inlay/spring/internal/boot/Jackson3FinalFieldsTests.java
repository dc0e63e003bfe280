package dev.inlay.spring.internal.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.json.CodecVariants.Variant;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class Jackson3FinalFieldsTests {

    interface Policy {}

    record Strict(int limit) implements Policy {}

    static final class Order {
        private final UUID id = UUID.randomUUID();
        private final Policy policy = new Strict(1);
        private final Strict key = new Strict(2);

        public UUID getId() {
            return id;
        }

        public Policy getPolicy() {
            return policy;
        }

        public String getKey() {
            return key.toString();
        }
    }

    @Test
    void aFinalFieldIsSetUnlessThatWouldFailTheRead() {
        JsonMapper mapper = JsonMapper.builder().build();
        Order stored = new Order();

        Order read = Jackson3Variants.derive(mapper, Variant.COMPLETE)
                .readValue(mapper.writeValueAsBytes(stored), Order.class);

        assertThat(read).usingRecursiveComparison().isEqualTo(stored);
    }
}
