package dev.inlay.internal.network.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.SslContextBuilder;
import org.junit.jupiter.api.Test;

class TlsContextsTests {

    @Test
    void aJvmWithoutC2PrefersChaCha20AndStillAcceptsAes() {
        assertThat(TlsContexts.cipherSuites("mixed mode, emulated-client, sharing"))
                .containsExactlyInAnyOrderElementsOf(Http2SecurityUtil.CIPHERS)
                .containsSubsequence("TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_128_GCM_SHA256");
    }

    @Test
    void aJvmWithC2PrefersAes() {
        assertThat(TlsContexts.cipherSuites("mixed mode, sharing"))
                .containsSubsequence("TLS_AES_128_GCM_SHA256", "TLS_CHACHA20_POLY1305_SHA256");
    }

    @Test
    void aContextForGrpcHasTheOrderForThisJvm() {
        assertThat(TlsContexts.forGrpc(SslContextBuilder.forClient()).cipherSuites())
                .containsExactlyElementsOf(TlsContexts.cipherSuites(System.getProperty("java.vm.info", "")));
    }
}
