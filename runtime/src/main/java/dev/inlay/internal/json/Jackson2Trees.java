package dev.inlay.internal.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;

/** Makes Jackson 2 read a number in a tree as a decimal if a double would lose some of its digits. */
final class Jackson2Trees extends SimpleModule {

    private final ObjectMapper application;

    Jackson2Trees(ObjectMapper application) {
        super("inlay-trees");
        this.application = application;
    }

    @Override
    public void setupModule(SetupContext context) {
        // Jackson offers the deserializers of trees to no modifier.
        context.addDeserializers(new Deserializers.Base() {
            @Override
            public JsonDeserializer<?> findTreeNodeDeserializer(
                    Class<? extends JsonNode> type, DeserializationConfig config, BeanDescription bean)
                    throws JsonMappingException {
                return new Exact(((DefaultDeserializationContext) application.getDeserializationContext())
                        .createDummyInstance(application.getDeserializationConfig())
                        .findNonContextualValueDeserializer(application.constructType(type)));
            }
        });
    }

    private static final class Exact extends DelegatingDeserializer {

        Exact(JsonDeserializer<?> standard) {
            super(standard);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
            return new Exact(standard);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return super.deserialize(new ExactNumbers(json), context);
        }
    }

    private static final class ExactNumbers extends JsonParserDelegate {

        ExactNumbers(JsonParser json) {
            super(json);
        }

        @Override
        public NumberTypeFP getNumberTypeFP() throws IOException {
            return isNaN() || MarkedDecimals.fitsDouble(getText()) ? super.getNumberTypeFP() : NumberTypeFP.BIG_DECIMAL;
        }
    }
}
