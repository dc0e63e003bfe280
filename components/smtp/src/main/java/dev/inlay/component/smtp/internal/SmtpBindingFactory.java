package dev.inlay.component.smtp.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code bindings.smtp}. */
public final class SmtpBindingFactory implements ComponentFactory {

    @Override
    public String type() {
        return "bindings.smtp";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("host")
                        .asRequired("smtp binding error: host and port fields are required in metadata"),
                MetadataField.number("port").withDefault("587"),
                MetadataField.string("user"),
                MetadataField.string("password").asSensitive(),
                MetadataField.string("tls")
                        .oneOf("auto", "starttls", "implicit", "optional")
                        .withDefault("auto"),
                MetadataField.string("caCert"),
                MetadataField.bool("skipTLSVerify").withDefault("false"),
                MetadataField.duration("timeout").withDefault("30s"),
                MetadataField.string("emailFrom"),
                MetadataField.string("emailTo"),
                MetadataField.string("emailCC"),
                MetadataField.string("emailBCC"),
                MetadataField.string("subject"),
                MetadataField.number("priority").withDefault("3"));
    }

    @Override
    public Component create(ComponentContext context) {
        return SmtpBinding.of(context);
    }
}
