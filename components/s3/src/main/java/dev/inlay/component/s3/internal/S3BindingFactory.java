package dev.inlay.component.s3.internal;

import dev.inlay.aws.internal.AwsFields;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code bindings.aws.s3}. */
public final class S3BindingFactory implements ComponentFactory {

    @Override
    public String type() {
        return "bindings.aws.s3";
    }

    @Override
    public List<MetadataField> fields() {
        return AwsFields.with(
                MetadataField.string("bucket").asRequired(),
                MetadataField.bool("forcePathStyle").withDefault("false"),
                MetadataField.bool("disableSSL").withDefault("false"),
                MetadataField.bool("insecureSSL").withDefault("false"),
                MetadataField.bool("decodeBase64").withDefault("false"),
                MetadataField.bool("encodeBase64").withDefault("false"),
                MetadataField.string("storageClass"),
                MetadataField.duration("presignTTL"),
                MetadataField.string("filePath"),
                MetadataField.string("fileRoot"));
    }

    @Override
    public Component create(ComponentContext context) {
        return S3Binding.of(context);
    }
}
