package dev.inlay.spring.internal.call;

import dev.inlay.internal.actor.typed.ActorClass;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;

/** The factory of the {@link ActorClass} beans. Public, because code that ahead-of-time processing generates calls it. */
public final class ActorClasses {

    private ActorClasses() {}

    public static ActorClass of(Class<?> type, ConfigurableBeanFactory beans) {
        return ActorClass.of(type, new SpringAnnotations(new EmbeddedValueResolver(beans))::resolve);
    }
}
