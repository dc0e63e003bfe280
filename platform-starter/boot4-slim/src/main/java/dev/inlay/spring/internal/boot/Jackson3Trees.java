package dev.inlay.spring.internal.boot;

import dev.inlay.internal.json.MarkedDecimals;
import tools.jackson.core.JsonParser;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Makes Jackson 3 read a number in a tree as a decimal if a double would lose some of its digits. */
final class Jackson3Trees extends SimpleModule {

    private final JsonMapper application;

    Jackson3Trees(JsonMapper application) {
        super("inlay-trees");
        this.application = application;
    }

    @Override
    public void setupModule(SetupContext context) {
        // Jackson offers the deserializers of trees to no modifier.
        context.addDeserializers(new Deserializers.Base() {
            @Override
            public ValueDeserializer<?> findTreeNodeDeserializer(
                    JavaType type, DeserializationConfig config, BeanDescription.Supplier bean) {
                return new Exact(application._deserializationContext().findNonContextualValueDeserializer(type));
            }

            @Override
            public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
                return false;
            }
        });
    }

    private static final class Exact extends DelegatingDeserializer {

        Exact(ValueDeserializer<?> standard) {
            super(standard);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
            return new Exact(standard);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) {
            return super.deserialize(new ExactNumbers(json), context);
        }
    }

    private static final class ExactNumbers extends JsonParserDelegate {

        ExactNumbers(JsonParser json) {
            super(json);
        }

        @Override
        public NumberTypeFP getNumberTypeFP() {
            return isNaN() || MarkedDecimals.fitsDouble(getString())
                    ? super.getNumberTypeFP()
                    : NumberTypeFP.BIG_DECIMAL;
        }
    }
}
