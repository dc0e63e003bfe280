package dev.inlay.component.http.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code bindings.http}. */
public final class HttpBindingFactory implements ComponentFactory {

    @Override
    public String type() {
        return "bindings.http";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("url").asRequired(),
                MetadataField.duration("responseTimeout"),
                MetadataField.string("maxResponseBodySize").withDefault("100Mi"),
                MetadataField.bool("errorIfNot2XX").withDefault("true"),
                MetadataField.string("securityToken").asSensitive(),
                MetadataField.string("securityTokenHeader"),
                MetadataField.string("MTLSRootCA"),
                MetadataField.string("MTLSClientCert"),
                MetadataField.string("MTLSClientKey").asSensitive(),
                MetadataField.string("MTLSRenegotiation")
                        .oneOf("RenegotiateNever", "RenegotiateOnceAsClient", "RenegotiateFreelyAsClient"));
    }

    @Override
    public Component create(ComponentContext context) {
        return HttpBinding.of(context);
    }
}
