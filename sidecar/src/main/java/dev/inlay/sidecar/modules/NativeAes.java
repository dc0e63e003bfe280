package dev.inlay.sidecar.modules;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.util.Locale;
import javax.crypto.Cipher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the Amazon Corretto Crypto Provider, which the cryptography block prefers for AES-GCM. Java uses the processor's AES instructions only
 * with the C2 compiler, which the sidecar leaves off. The provider comes last, so that TLS and all else keep the JDK's.
 */
final class NativeAes {

    private static final Logger LOG = LoggerFactory.getLogger(NativeAes.class);

    private static final String PACKAGE = "com.amazon.corretto.crypto.provider";

    private static boolean isTried;

    private NativeAes() {}

    /** Blocks the first time. On a platform for which the library does not work, the JDK's slower AES is used. */
    static synchronized void install() {
        if (isTried) {
            return;
        }
        isTried = true;
        String platform = System.getProperty("os.name") + "-" + System.getProperty("os.arch");
        Path folder = ModuleFolder.PATH.resolve("aes").resolve(platform.toLowerCase(Locale.ROOT));
        if (!Files.isDirectory(folder)) {
            LOG.info("AES-GCM uses the JDK, because there is no native library for {}", platform);
            return;
        }
        try {
            Provider provider = load(folder);
            Security.addProvider(provider);
            LOG.info("AES-GCM uses {}", provider.getName());
        } catch (GeneralSecurityException
                | ReflectiveOperationException
                | MalformedURLException
                | RuntimeException
                | LinkageError e) {
            LOG.warn(
                    "AES-GCM uses the JDK, which needs more CPU time, because the native library fails: {}",
                    e.toString());
        }
    }

    private static Provider load(Path folder)
            throws GeneralSecurityException, ReflectiveOperationException, MalformedURLException {
        // The provider would otherwise copy its library to a temporary folder.
        System.setProperty(PACKAGE + ".useExternalLib", "true");
        ClassLoader loader =
                new URLClassLoader("aes", new URL[] {folder.toUri().toURL()}, ClassLoader.getPlatformClassLoader()) {
                    @Override
                    protected String findLibrary(String name) {
                        return folder.resolve(PACKAGE.replace('.', '/'))
                                .resolve(System.mapLibraryName(name))
                                .toString();
                    }
                };
        Class<?> type = Class.forName(PACKAGE + ".AmazonCorrettoCryptoProvider", true, loader);
        Provider provider = (Provider) type.getField("INSTANCE").get(null);
        if (type.getMethod("getLoadingError").invoke(provider) instanceof Throwable error) {
            throw new GeneralSecurityException(error);
        }
        // Waits for the provider's self-tests, and fails on a JVM that accepts only signed providers.
        Cipher.getInstance("AES/GCM/NoPadding", provider);
        return provider;
    }
}
