package dev.inlay.test.shop;

import static dev.inlay.crypto.KeyWrapAlgorithm.A256KW;
import static dev.inlay.crypto.KeyWrapAlgorithm.RSA_OAEP_256;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.crypto.BlockingCryptoClient;
import dev.inlay.crypto.CryptoClient;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.test.TestFaults;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@ShopTest
class CryptoTests {

    private static final byte[] DATA = {1, 2, 3};

    private final BlockingCryptoClient crypto;

    CryptoTests(@Autowired CryptoClient crypto) {
        this.crypto = crypto.blocking();
    }

    @Test
    void eachNameHasAGeneratedKey() {
        byte[] message = crypto.encrypt("keys", EncryptOptions.of("cards", A256KW), DATA);

        assertThat(crypto.decrypt("keys", message)).isEqualTo(DATA);
        assertThatThrownBy(() -> crypto.decrypt("keys", "other", message)).hasMessageContaining("signature");
    }

    @Test
    void aPublicAndAPrivateKeyBelongTogether() {
        byte[] message = crypto.encrypt("keys", EncryptOptions.of("public.pem", RSA_OAEP_256), DATA);

        assertThat(crypto.decrypt("keys", "private.pem", message)).isEqualTo(DATA);
    }

    @Test
    void aProviderCanBeMadeUnavailable(@Autowired TestFaults faults) {
        EncryptOptions options = EncryptOptions.of("cards", A256KW);
        faults.fail("keys");
        assertThatThrownBy(() -> crypto.encrypt("keys", options, DATA)).hasMessageContaining("unavailable");

        faults.recover("keys");
        assertThat(crypto.encrypt("keys", options, DATA)).isNotEmpty();
    }
}
