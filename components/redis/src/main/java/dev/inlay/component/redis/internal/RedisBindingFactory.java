package dev.inlay.component.redis.internal;

import dev.inlay.binding.OutputBinding;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code bindings.redis}: an output binding for the strings of a Redis server, cluster or Sentinel installation. */
public final class RedisBindingFactory implements ComponentFactory {

    @Override
    public String type() {
        return "bindings.redis";
    }

    @Override
    public List<MetadataField> fields() {
        return ApplicationRedis.NONE.fields();
    }

    @Override
    public OutputBinding create(ComponentContext context) {
        return new RedisBinding(new ComponentLink(context, ApplicationRedis.NONE));
    }
}
