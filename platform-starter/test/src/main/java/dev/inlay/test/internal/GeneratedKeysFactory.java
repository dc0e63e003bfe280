package dev.inlay.test.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.crypto.CryptoProvider;
import java.util.List;

/** Creates {@code crypto.in-memory}. It is in the test support only, because what it encrypts is lost with the process. */
public final class GeneratedKeysFactory implements ComponentFactory {

    @Override
    public String type() {
        return "crypto.in-memory";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    /** A test replaces only the type of the application's component. */
    @Override
    public boolean acceptsUnknownFields() {
        return true;
    }

    @Override
    public CryptoProvider create(ComponentContext context) {
        return new GeneratedKeys();
    }
}
