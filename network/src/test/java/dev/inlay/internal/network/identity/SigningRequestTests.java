package dev.inlay.internal.network.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.identity.KeyAlgorithm;
import java.security.KeyPair;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SigningRequestTests {

    @ParameterizedTest
    @EnumSource
    void aRequestHasAKeyAndASignatureButNoName(KeyAlgorithm algorithm) throws Exception {
        KeyPair keys = algorithm.generate();
        PKCS10CertificationRequest request = new PKCS10CertificationRequest(SigningRequest.of(keys, algorithm));
        assertThat(request.getSubject().getRDNs()).isEmpty();
        assertThat(request.getSubjectPublicKeyInfo().getEncoded())
                .isEqualTo(keys.getPublic().getEncoded());
        assertThat(request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(keys.getPublic())))
                .isTrue();
    }
}
