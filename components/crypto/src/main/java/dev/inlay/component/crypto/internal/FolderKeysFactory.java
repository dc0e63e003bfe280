package dev.inlay.component.crypto.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.crypto.CryptoProvider;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** Creates {@code crypto.dapr.localstorage}: keys in a folder, one file each. */
public class FolderKeysFactory implements ComponentFactory {

    @Override
    public String type() {
        return "crypto.dapr.localstorage";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(MetadataField.string("path").asRequired());
    }

    @Override
    public CryptoProvider create(ComponentContext context) {
        try {
            return new FolderKeys(Path.of(context.metadata().get("path")));
        } catch (InvalidPathException e) {
            throw new InvalidComponentException("path is invalid: " + e.getReason() + " (expected: a folder)");
        }
    }

    /** The same by its name in Dapr's list of components. */
    public static final class ShortName extends FolderKeysFactory {

        @Override
        public String type() {
            return "crypto.localstorage";
        }
    }
}
