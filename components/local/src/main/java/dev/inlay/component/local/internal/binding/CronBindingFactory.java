package dev.inlay.component.local.internal.binding;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code bindings.cron}. */
public final class CronBindingFactory implements ComponentFactory {

    @Override
    public String type() {
        return "bindings.cron";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(MetadataField.string("schedule").asRequired("schedule not set"));
    }

    @Override
    public Component create(ComponentContext context) {
        return CronBinding.of(context);
    }
}
