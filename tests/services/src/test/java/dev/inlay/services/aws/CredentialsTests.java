package dev.inlay.services.aws;

import static dev.inlay.services.aws.AwsFixture.eventually;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.services.aws.MotoServer.Call;
import dev.inlay.services.aws.MotoServer.Reply;
import dev.inlay.testkit.component.TestManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** With the S3 binding. The proxy plays S3, STS and the agent of a container, which the SDK's own chain would fall back to. */
class CredentialsTests {

    @RegisterExtension
    final AwsFixture aws = new AwsFixture();

    @TempDir
    Path folder;

    private final Set<String> properties = new HashSet<>();
    private final List<Call> stsCalls = new CopyOnWriteArrayList<>();
    private final List<String> signers = new CopyOnWriteArrayList<>();
    private volatile boolean stsRefuses;
    private volatile Duration lifetime = Duration.ofHours(1);

    @BeforeEach
    void pointAllSourcesAtLocalOnes() throws IOException {
        set("aws.region", MotoServer.REGION);
        set("aws.profile", "default");
        set("aws.endpointUrl", aws.server.url());
        set("aws.endpointUrlSts", aws.server.url());
        set("aws.configFile", file("config", ""));
        set("aws.sharedCredentialsFile", file("credentials", ""));
        set("aws.containerCredentialsFullUri", aws.server.url() + "/agent");
        set("aws.containerAuthorizationTokenFile", file("agent-token", "token-of-the-pod"));
        aws.server.intercept((call, moto) -> answer(call));
    }

    @AfterEach
    void clearProperties() {
        properties.forEach(System::clearProperty);
    }

    private void set(String property, String value) {
        properties.add(property);
        System.setProperty(property, value);
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private Reply answer(Call call) {
        String authorization = call.headers().getOrDefault("Authorization", "");
        Instant expiry = Instant.now().plus(lifetime).truncatedTo(ChronoUnit.SECONDS);
        if (call.action().startsWith("AssumeRole")) {
            stsCalls.add(call);
            return stsRefuses
                    ? new Reply(
                            403,
                            "text/xml",
                            "<ErrorResponse><Error><Code>AccessDenied</Code><Message>Not authorized</Message></Error></ErrorResponse>")
                    : new Reply(200, "text/xml", """
                            <%1$sResponse><%1$sResult><Credentials><AccessKeyId>ROLE%2$d</AccessKeyId>
                            <SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken><Expiration>%3$s</Expiration>
                            </Credentials></%1$sResult></%1$sResponse>""".formatted(call.action(), stsCalls.size(), expiry));
        } else if (authorization.equals("token-of-the-pod")) {
            return Reply.json(200, """
                    {"AccessKeyId": "AGENT", "SecretAccessKey": "s", "Token": "t", "Expiration": "%s"}""".formatted(expiry));
        }
        signers.add(authorization.replaceFirst(".*Credential=(\\w+)/.*", "$1"));
        return new Reply(204, "text/xml", "");
    }

    private Mono<BindingResponse> request(Map<String, String> fields) {
        OutputBinding binding = aws.open(
                TestManifest.of("bindings.aws.s3")
                        .with(Map.of("bucket", "invoices", "endpoint", aws.server.url(), "forcePathStyle", "true"))
                        .with(fields),
                OutputBinding.class);
        return Mono.defer(() -> binding.invoke(new BindingRequest("delete", new byte[0], Map.of("key", "k"))));
    }

    private void useWebIdentity() throws IOException {
        set("aws.webIdentityTokenFile", file("token", "first-token"));
        set("aws.roleArn", "arn:aws:iam::123456789012:role/pod");
    }

    @Test
    void a_web_identity_is_exchanged_once_while_its_credentials_last() throws IOException {
        useWebIdentity();

        await(request(Map.of()).repeat(1).then());

        assertThat(signers).containsExactly("ROLE1", "ROLE1");
        assertThat(stsCalls)
                .singleElement()
                .extracting(Call::body)
                .asString()
                .contains("WebIdentityToken=first-token", "role%2Fpod");
    }

    @Test
    void credentials_are_renewed_before_they_expire_with_the_rotated_token() throws IOException {
        useWebIdentity();
        lifetime = Duration.ofSeconds(50);
        Mono<BindingResponse> request = request(Map.of());
        await(request);

        file("token", "second-token");

        eventually(() -> {
            await(request);
            assertThat(stsCalls).last().extracting(Call::body).asString().contains("second-token");
        });
        assertThat(signers).last().isEqualTo("ROLE" + stsCalls.size());
    }

    @Test
    void a_web_identity_that_fails_is_not_replaced_by_a_later_source() throws IOException {
        useWebIdentity();
        stsRefuses = true;

        assertThat(failureOf(request(Map.of())))
                .hasMessageContainingAll("web identity", "AccessDenied")
                .hasMessageNotContaining("first-token");
        Files.delete(folder.resolve("token"));
        assertThat(failureOf(request(Map.of()))).hasMessageContaining("web identity");
        System.clearProperty("aws.roleArn");
        assertThat(failureOf(request(Map.of()))).hasMessageContaining("AWS_ROLE_ARN");
        assertThat(signers).isEmpty();
    }

    @Test
    void the_keys_of_the_component_come_first_and_its_role_has_no_effect() throws IOException {
        useWebIdentity();

        await(request(
                Map.of("accessKey", "OWN", "secretKey", "s", "assumeRoleArn", "arn:aws:iam::123456789012:role/other")));

        assertThat(signers).containsExactly("OWN");
        assertThat(stsCalls).isEmpty();
    }

    @Test
    void a_profile_without_credentials_leaves_them_to_the_agent_of_pod_identity() throws IOException {
        file("config", "[default]\nregion = eu-west-1\n");

        await(request(Map.of()));

        assertThat(signers).containsExactly("AGENT");
    }

    @Test
    void a_profile_assumes_a_role_with_the_credentials_of_a_process_or_fails() throws IOException {
        file("config", """
                [default]
                role_arn = arn:aws:iam::123456789012:role/other
                source_profile = process
                [profile process]
                credential_process = cat %s
                """.formatted(
                        file("keys", "{\"Version\": 1, \"AccessKeyId\": \"PROCESS\", \"SecretAccessKey\": \"s\"}")));

        await(request(Map.of()));
        stsRefuses = true;

        assertThat(failureOf(request(Map.of()))).hasMessageContaining("the profile 'default'");
        assertThat(stsCalls.get(0).headers().get("Authorization")).contains("Credential=PROCESS/");
        assertThat(signers).containsExactly("ROLE1");
    }

    @Test
    void a_profile_that_does_not_exist_is_not_replaced_by_a_later_source() {
        set("aws.profile", "shpo");

        assertThat(failureOf(Mono.defer(() -> request(Map.of())).subscribeOn(Schedulers.boundedElastic())))
                .hasMessageContaining("AWS_PROFILE names 'shpo'");
        assertThat(signers).isEmpty();
    }

    @Test
    void keys_that_a_tool_writes_into_a_profile_replace_the_earlier_ones() throws IOException {
        String keys = "[default]\naws_access_key_id = %s\naws_secret_access_key = s\n";
        file("credentials", keys.formatted("OLD"));
        Mono<BindingResponse> request = request(Map.of());
        await(request);

        eventually(() -> {
            Path next = Path.of(file("next", keys.formatted("NEW")));
            Files.move(next, folder.resolve("credentials"), StandardCopyOption.ATOMIC_MOVE);
            await(request);
            assertThat(signers).startsWith("OLD").endsWith("NEW");
        });
    }
}
