package dev.inlay.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class Jackson2WriterTests {

    interface Payment {}

    record Card(int cents) implements Payment {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    interface PaymentMixIn {}

    private static final List<Payment> PAYMENTS = new ArrayList<>(List.of(new Card(1)));

    @Test
    void typeIdsCanComeFromAMixIn() throws IOException {
        JsonMapper mapper =
                JsonMapper.builder().addMixIn(Payment.class, PaymentMixIn.class).build();

        assertThat(new Jackson2Writer(mapper).write(PAYMENTS, Object.class))
                .asString(UTF_8)
                .isEqualTo("[{\"@type\":\"card\",\"cents\":1}]");
    }

    @Test
    void defaultTypingWritesWhatTheMapperWrites() throws IOException {
        JsonMapper mapper = JsonMapper.builder()
                .addMixIn(Payment.class, PaymentMixIn.class)
                .activateDefaultTyping(BasicPolymorphicTypeValidator.builder()
                        .allowIfBaseType(Object.class)
                        .build())
                .build();

        assertThat(new Jackson2Writer(mapper).write(PAYMENTS, Object.class))
                .isEqualTo(mapper.writeValueAsBytes(PAYMENTS));
    }
}
