package dev.inlay.internal.contract;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.json.CodecVariants;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

class ShapesTests {

    record Letter(String recipient) {}

    @Test
    void aMapperThatLacksAMethodCausesOneWarningForEachUncheckedType() {
        JsonCodec olderMapper = (JsonCodec) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {JsonCodec.class, CodecVariants.class},
                (proxy, method, arguments) -> {
                    throw new NoSuchMethodError("isCreatorProperty()");
                });
        Shapes shapes = new Shapes(olderMapper);

        try (LogLines log = new LogLines(Contracts.class)) {
            assertThat(shapes.of(Letter.class)).isEqualTo(Shape.ANY);
            shapes.of(Letter.class);

            assertThat(log.at(Level.WARN))
                    .singleElement()
                    .asString()
                    .contains(Letter.class.getName(), "are not checked", "isCreatorProperty()");
        }
    }
}
