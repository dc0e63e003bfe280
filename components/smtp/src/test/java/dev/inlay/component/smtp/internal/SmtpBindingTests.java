package dev.inlay.component.smtp.internal;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.icegreen.greenmail.Managers;
import com.icegreen.greenmail.mail.MailAddress;
import com.icegreen.greenmail.server.AbstractServer;
import com.icegreen.greenmail.server.ProtocolHandler;
import com.icegreen.greenmail.smtp.SmtpManager;
import com.icegreen.greenmail.smtp.SmtpState;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.binding.DataOrigin;
import dev.inlay.testkit.binding.OutputBindingKit;
import dev.inlay.testkit.binding.Restart;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.process.TcpProxy;
import jakarta.mail.Message;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class SmtpBindingTests extends OutputBindingKit {

    private static final int PORT = FreePorts.find();
    private static final String PASSWORD = "pässword";

    /** This machine, but not by one of the names that the binding knows for it. */
    private static final String AS_IF_REMOTE = "::ffff:127.0.0.1";

    private static final GreenMail SERVER = new GreenMail(setup()) {
        @Override
        protected Map<String, AbstractServer> createServices(ServerSetup[] setups, Managers managers) {
            return new HashMap<>(Map.of(ServerSetup.PROTOCOL_SMTP, new PromptServer(setups[0], managers)));
        }
    };

    /** GreenMail writes each reply in pieces, so that Nagle's algorithm would delay it by 40 ms. */
    private static final class PromptServer extends com.icegreen.greenmail.smtp.SmtpServer {

        PromptServer(ServerSetup setup, Managers managers) {
            super(setup, refusingUnknownUser(managers));
        }

        private static Managers refusingUnknownUser(Managers real) {
            SmtpManager smtp = new SmtpManager(real.getImapHostManager(), real.getUserManager()) {
                @Override
                public String checkRecipient(SmtpState state, MailAddress recipient) {
                    return recipient.getEmail().startsWith("unknown@") ? "550 no such user" : null;
                }
            };
            return new Managers() {
                @Override
                public SmtpManager getSmtpManager() {
                    return smtp;
                }
            };
        }

        @Override
        protected ProtocolHandler createProtocolHandler(Socket client) {
            try {
                client.setTcpNoDelay(true);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return super.createProtocolHandler(client);
        }
    }

    private final List<OutputBinding> others = new ArrayList<>();

    private static ServerSetup setup() {
        ServerSetup setup = new ServerSetup(PORT, "127.0.0.1", ServerSetup.PROTOCOL_SMTP);
        setup.setServerStartupTimeout(Calls.TIMEOUT.toMillis());
        return setup.startTlsEnabled(false);
    }

    @BeforeAll
    static void startServer() {
        SERVER.start();
        SERVER.setUser("shop@example.com", "shop", PASSWORD);
    }

    @AfterAll
    static void stopServer() {
        SERVER.stop();
    }

    @AfterEach
    void clean() throws Exception {
        others.forEach(other -> await(other.close()));
        SERVER.purgeEmailFromAllMailboxes();
    }

    private static TestManifest manifest() {
        return TestManifest.of("bindings.smtp")
                .with(Map.of("host", "127.0.0.1", "port", "" + PORT, "user", "shop", "password", PASSWORD))
                .with(Map.of("emailFrom", "shop@example.com", "emailTo", "ann@example.com", "subject", "Hello"));
    }

    private Mono<BindingResponse> sendWith(TestManifest manifest) {
        OutputBinding binding = manifest.create(OutputBinding.class);
        others.add(binding);
        return binding.init().then(binding.invoke(request(Map.of())));
    }

    private static BindingRequest request(Map<String, String> metadata) {
        return new BindingRequest("create", "\"<p>Grüße</p>\\n.\\nQUIT\"".getBytes(UTF_8), metadata);
    }

    @Override
    protected OutputBinding createBinding() {
        return manifest().create(OutputBinding.class);
    }

    @Override
    protected OutputBinding createBindingWithSecret(String wrongSecret) {
        return manifest().with("password", wrongSecret).create(OutputBinding.class);
    }

    @Override
    protected boolean logsInAtInit() {
        return false;
    }

    @Override
    protected boolean carriesBytes() {
        return false;
    }

    @Override
    protected BindingRequest write(byte[] payload) {
        return new BindingRequest("create", payload, Map.of());
    }

    @Override
    protected List<byte[]> written() throws Exception {
        List<byte[]> bodies = new ArrayList<>();
        for (MimeMessage mail : SERVER.getReceivedMessages()) {
            bodies.add(mail.getContent().toString().getBytes(UTF_8));
        }
        return bodies;
    }

    @Override
    protected Restart restart() {
        return new Restart() {
            @Override
            public void stop() {
                stopServer();
            }

            @Override
            public void start() {
                FreePorts.awaitFree(PORT);
                startServer();
            }
        };
    }

    @Override
    protected List<BindingRequest> invalidRequests() {
        return Stream.of(
                        Map.of("emailTo", "ann@example.com\r\nBcc: eve@example.com"),
                        Map.of("emailCC", "\"a\r\nRCPT TO:<eve@example.com>\"@example.com"),
                        Map.of("emailFrom", "Shop\nX: y <shop@example.com>"),
                        Map.of("emailBCC", "\u010d\u010a@example.com"),
                        Map.of("emailTo", "ann@example.com, eve@example.com"),
                        Map.of("emailTo", "nobody"),
                        Map.of("emailTo", ";"),
                        Map.of("priority", "6"),
                        Map.of("priority", "1\r\nX: y"))
                .map(SmtpBindingTests::request)
                .toList();
    }

    @Test
    void a_mail_has_the_fields_of_its_request_and_the_next_one_those_of_the_manifest() throws Exception {
        await(binding()
                .invoke(request(Map.of(
                        "emailFrom", "Müller <m@example.com>",
                        "emailTo", "a@to.test; \"B, b\" <b@to.test>;",
                        "emailCC", "c@cc.test",
                        "emailBCC", "d@bcc.test",
                        "subject", "你好 ".repeat(30) + "🔑",
                        "priority", "1"))));

        assertThat(SERVER.getReceivedMessages()).hasSize(4);
        MimeMessage mail = SERVER.findReceivedMessages(user -> user.getEmail().equals("d@bcc.test"), any -> true)
                .findFirst()
                .orElseThrow();
        assertThat(((InternetAddress) mail.getFrom()[0]).getPersonal()).isEqualTo("Müller");
        assertThat(mail.getRecipients(Message.RecipientType.TO)).hasSize(2);
        assertThat(mail.getHeader("Cc")).containsExactly("c@cc.test");
        assertThat(mail.getHeader("Bcc")).isNull();
        assertThat(mail.getHeader("X-Priority")).containsExactly("1");
        assertThat(mail.getSubject()).isEqualTo("你好 ".repeat(30) + "🔑");
        assertThat(mail.getContentType()).isEqualTo("text/html; charset=UTF-8");
        assertThat(mail.getContent()).isEqualTo("<p>Grüße</p>\r\n.\r\nQUIT");

        SERVER.purgeEmailFromAllMailboxes();
        await(binding().invoke(request(Map.of())));
        assertThat(SERVER.getReceivedMessages()).hasSize(1);
        assertThat(SERVER.getReceivedMessages()[0].getHeader("X-Priority")).containsExactly("3");
    }

    @Test
    void nobody_gets_a_mail_of_which_the_server_refuses_one_recipient() {
        assertThat(Calls.failureOf(
                        binding().invoke(request(Map.of("emailTo", "ann@example.com; unknown@example.com")))))
                .hasMessageContaining("550");

        assertThat(SERVER.getReceivedMessages()).isEmpty();
    }

    @Test
    void a_mail_whose_confirmation_is_lost_fails_and_is_not_sent_again() throws IOException {
        try (TcpProxy proxy = TcpProxy.to(PORT)) {
            proxy.alterRequests(bytes -> {
                if (new String(bytes, UTF_8).endsWith(".\r\n")) {
                    proxy.swallowReplies();
                }
                return bytes;
            });
            CompletableFuture<?> sent =
                    sendWith(manifest().with("port", "" + proxy.port())).toFuture();
            Awaitility.await().atMost(Calls.TIMEOUT).until(() -> SERVER.getReceivedMessages().length > 0);

            proxy.alterRequests(bytes -> bytes);
            proxy.cut();
            proxy.passReplies();

            assertThat(sent).failsWithin(Calls.TIMEOUT);
            assertThat(SERVER.getReceivedMessages()).hasSize(1);
        }
    }

    @Test
    void no_line_break_makes_a_header() throws Exception {
        await(binding()
                .invoke(request(Map.of(
                        "subject", "Hi\r\nX-Added: yes\n\nbody",
                        "emailFrom", "=?utf-8?q?a=0D=0AX-Added=3A_yes?= <shop@example.com>"))));

        MimeMessage mail = SERVER.getReceivedMessages()[0];
        assertThat(mail.getSubject()).isEqualTo("Hi X-Added: yes body");
        assertThat(mail.getHeader("X-Added")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "implicit"})
    void tls_verifies_the_certificate_and_the_name_of_the_server(String mode) throws Exception {
        try (TlsFront front = new TlsFront(PORT, mode.equals("implicit"))) {
            TestManifest untrusting = manifest().with("port", "" + front.port()).with("tls", mode);
            TestManifest trusting = untrusting.with("caCert", TlsFront.CERTIFICATE.authority());

            assertThat(failureOf(sendWith(untrusting))).hasMessageContaining("certification path");
            assertThat(failureOf(sendWith(trusting.with("host", "localhost"))))
                    .hasStackTraceContaining("SSLHandshakeException");
            assertThat(SERVER.getReceivedMessages()).isEmpty();

            await(sendWith(trusting));
            await(sendWith(untrusting.with("skipTLSVerify", "true").with("host", AS_IF_REMOTE)));
            assertThat(SERVER.getReceivedMessages()).hasSize(2);
        }
    }

    /** Makes no connection. */
    @ParameterizedTest
    @CsvSource({"192.0.2.1,, true", "192.0.2.1, optional, false", "127.0.0.1,, false"})
    void tls_is_required_beyond_loopback(String host, String mode, boolean isRequired) throws Exception {
        TestManifest manifest = manifest().with("host", host);
        SmtpServer server = new SmtpServer((mode == null ? manifest : manifest.with("tls", mode)).context());

        assertThat(server.session().getProperties()).containsEntry("mail.smtp.starttls.required", isRequired);
    }

    @Test
    void without_tls_a_server_with_an_unknown_name_gets_mails_but_no_password() throws IOException {
        try (TcpProxy proxy = TcpProxy.to(PORT)) {
            ByteArrayOutputStream traffic = new ByteArrayOutputStream();
            proxy.copyTo(traffic);
            TestManifest remote = manifest().with("host", AS_IF_REMOTE).with("port", "" + proxy.port());

            assertThat(failureOf(sendWith(remote))).hasMessageContaining("unencrypted connection");
            assertThat(traffic.toString(UTF_8)).contains("EHLO").doesNotContainPattern("(?m)^AUTH");

            TestManifest anonymous = remote.with("user", "").with("password", "");
            assertThat(failureOf(sendWith(anonymous.with("tls", "starttls")))).hasMessageContaining("STARTTLS");
            await(sendWith(anonymous));
            assertThat(SERVER.getReceivedMessages()).hasSize(1);
        }
    }

    @Test
    void a_silent_server_fails_the_calls_after_the_timeout_and_holds_only_four_threads() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 20, InetAddress.getByName("127.0.0.1"))) {
            Mono<BindingResponse> first =
                    sendWith(manifest().with("port", "" + silent.getLocalPort()).with("timeout", "30ms"));
            assertThat(failureOf(first)).hasMessageContaining("timed out");

            List<String> threads = result(Flux.range(0, 12)
                    .flatMap(each -> others.get(0)
                            .invoke(request(Map.of()))
                            .thenReturn("sent")
                            .onErrorResume(
                                    failure -> Mono.just(Thread.currentThread().getName())))
                    .distinct()
                    .collectList());

            assertThat(threads).hasSizeLessThanOrEqualTo(4).allMatch(name -> name.startsWith("inlay-smtp"));
        }
    }

    @ParameterizedTest
    @CsvSource({"password,''", "port,0", "priority,0", "emailTo,nobody", "timeout,0s"})
    void an_invalid_manifest_is_refused(String field, String value) {
        assertThatThrownBy(() -> manifest().with(field, value).create(OutputBinding.class))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining(field);
    }

    @Test
    void the_bytes_of_a_bean_keep_their_quotes_and_must_be_text() throws Exception {
        byte[] quoted = "\"a\\tb\"".getBytes(UTF_8);

        await(DataOrigin.BYTES.mark(binding().invoke(write(quoted))));

        assertThat(written()).containsExactly(quoted);
        assertThat(Calls.failureOf(binding().invoke(write(new byte[] {'G', 'r', (byte) 0xf6}))))
                .hasMessageContaining("not text in UTF-8");
    }
}
