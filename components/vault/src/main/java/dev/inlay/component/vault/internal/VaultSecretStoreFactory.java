package dev.inlay.component.vault.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code secretstores.hashicorp.vault}: the secrets in version 2 of Vault's key/value engine. */
public final class VaultSecretStoreFactory implements ComponentFactory {

    static final String DEFAULT_ADDRESS = "https://127.0.0.1:8200";
    static final String DEFAULT_ENGINE = "secret";
    static final String DEFAULT_PREFIX = "dapr";

    @Override
    public String type() {
        return "secretstores.hashicorp.vault";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("vaultAddr").withDefault(DEFAULT_ADDRESS),
                MetadataField.string("vaultToken").asSensitive(),
                MetadataField.string("vaultTokenMountPath"),
                MetadataField.string("enginePath").withDefault(DEFAULT_ENGINE),
                MetadataField.string("vaultKVPrefix").withDefault(DEFAULT_PREFIX),
                MetadataField.bool("vaultKVUsePrefix").withDefault("true"),
                MetadataField.string("vaultValueType").oneOf("map", "text").withDefault("map"),
                MetadataField.string("caPem"),
                MetadataField.string("caPath"),
                MetadataField.string("caCert"),
                MetadataField.bool("skipVerify").withDefault("false"),
                MetadataField.string("tlsServerName"));
    }

    @Override
    public Component create(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        VaultAddress address = VaultAddress.of(metadata);
        return new VaultSecretStore(
                new VaultClient(
                        address, VaultToken.of(metadata), VaultTls.of(context, address.isSecure()), context.time()),
                SecretPaths.of(metadata),
                "text".equalsIgnoreCase(metadata.find("vaultValueType")));
    }
}
