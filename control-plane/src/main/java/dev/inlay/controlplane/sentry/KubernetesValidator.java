package dev.inlay.controlplane.sentry;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.protocol.sentry.v1.SignCertificateRequest;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.text.ParseException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies a service account token with Kubernetes and compares the request with the pod of the token. The requested
 * trust domain is ignored: services of the control plane have that of the control plane, applications that of their
 * Configuration.
 */
final class KubernetesValidator implements RequestValidator {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.sentry.identity.kubernetes");

    private static final String LEGACY_AUDIENCE = "dapr.io/sentry";
    private static final String CONTROL_PLANE = "dapr.io/control-plane";
    private static final String APP_ID = "dapr.io/app-id";
    private static final String CONFIGURATION = "dapr.io/config";
    private static final Set<String> SERVICES = Set.of("operator", "placement", "injector", "sentry", "scheduler");
    private static final int USER_PARTS = 4;
    private static final int TOO_MANY_REQUESTS = 429;

    private final KubernetesClient client;
    private final SpiffeId sentry;

    /** @param sentry the SPIFFE id of this sentry, with the namespace and trust domain of the control plane */
    KubernetesValidator(KubernetesClient client, SpiffeId sentry) {
        this.client = client;
        this.sentry = sentry;
    }

    private record Account(String namespace, String name) {}

    private record Expected(String appId, boolean controlPlane) {}

    @Override
    public String validate(SignCertificateRequest request) throws RejectedException {
        RequestChecks.check(request);
        Account account = account(request.getToken());
        Pod pod = pod(account.namespace, podName(request.getToken()));
        if (!account.namespace.equals(request.getNamespace())) {
            throw new RejectedException("namespace mismatch; received namespace: " + request.getNamespace());
        }
        if (!Objects.equals(pod.getSpec().getServiceAccountName(), account.name)) {
            LOG.error(
                    "service account on pod {}/{} does not match token",
                    account.namespace,
                    pod.getMetadata().getName());
            throw new RejectedException("pod service account mismatch");
        }
        Expected expected = expected(pod);
        if (!expected.appId.equals(request.getId())) {
            throw new RejectedException(
                    "app-id mismatch. expected: " + expected.appId + ", received: " + request.getId());
        }
        return expected.controlPlane ? sentry.trustDomain() : configuredTrustDomain(pod);
    }

    private Account account(String token) throws RejectedException {
        TokenReview review;
        try {
            review = client.tokenReviews()
                    .create(new TokenReviewBuilder()
                            .withNewSpec()
                            .withToken(token)
                            .withAudiences(LEGACY_AUDIENCE, sentry.toString())
                            .endSpec()
                            .build());
        } catch (KubernetesClientException e) {
            LOG.error("Cannot review a token with Kubernetes: {}", KubernetesClients.reason(e));
            throw new RejectedException("failed to review token: " + KubernetesClients.reason(e), isTransient(e));
        }
        String error =
                review.getStatus() == null ? "no answer" : review.getStatus().getError();
        if (error != null && !error.isEmpty()) {
            throw new RejectedException("invalid token: " + error);
        }
        if (!Boolean.TRUE.equals(review.getStatus().getAuthenticated())) {
            throw new RejectedException("authentication failed");
        }
        String[] user = Optional.ofNullable(review.getStatus().getUser().getUsername())
                .orElse("")
                .split(":", -1);
        if (user.length != USER_PARTS || !user[0].equals("system")) {
            throw new RejectedException("provided token is not a properly structured service account token");
        }
        return new Account(user[2], user[USER_PARTS - 1]);
    }

    /** Whether the API server did not answer, or failed for another reason than the request. */
    private static boolean isTransient(KubernetesClientException e) {
        return e.getCode() <= 0
                || e.getCode() == TOO_MANY_REQUESTS
                || e.getCode() >= HttpURLConnection.HTTP_INTERNAL_ERROR;
    }

    /**
     * Only parses the token, since Kubernetes has verified it. Like Dapr, this also accepts the claims without a
     * signature.
     */
    private static String podName(String token) throws RejectedException {
        try {
            JWTClaimsSet read = token.startsWith("{")
                    ? JWTClaimsSet.parse(token)
                    : SignedJWT.parse(token).getJWTClaimsSet();
            Object claims = read.getClaim("kubernetes.io");
            Object name = SentrySettings.at(claims, "pod", "name");
            if (name instanceof String text && !text.isEmpty()) {
                return text;
            }
        } catch (ParseException e) {
            throw new RejectedException("failed to parse Kubernetes token: " + e.getMessage());
        }
        throw new RejectedException("kubernetes.io/pod/name claim is missing from Kubernetes token");
    }

    private Pod pod(String namespace, String name) throws RejectedException {
        try {
            Pod pod = client.pods().inNamespace(namespace).withName(name).get();
            if (pod == null) {
                pod = findInList(namespace, name);
            }
            if (pod != null) {
                return pod;
            }
            LOG.error("failed to get pod {}/{} for requested identity: it does not exist", namespace, name);
        } catch (KubernetesClientException e) {
            LOG.error(
                    "failed to get pod {}/{} for requested identity: {}", namespace, name, KubernetesClients.reason(e));
            throw new RejectedException("failed to get pod of identity", isTransient(e));
        }
        throw new RejectedException("failed to get pod of identity");
    }

    /** Finds the pod in a list of all namespaces, as Dapr's sentry does. Some simple API servers only support that. */
    private @Nullable Pod findInList(String namespace, String name) {
        return client.pods().inAnyNamespace().withField("metadata.name", name).list().getItems().stream()
                .filter(pod -> name.equals(pod.getMetadata().getName())
                        && namespace.equals(pod.getMetadata().getNamespace()))
                .findFirst()
                .orElse(null);
    }

    private Expected expected(Pod pod) throws RejectedException {
        Map<String, String> annotations =
                Optional.ofNullable(pod.getMetadata().getAnnotations()).orElse(Map.of());
        String appId = annotations.get(APP_ID);
        String service = annotations.get(CONTROL_PLANE);
        if (service == null) {
            return new Expected(appId == null ? pod.getMetadata().getName() : appId, false);
        }
        if (appId != null) {
            throw new RejectedException("pod can not have both " + CONTROL_PLANE + " and " + APP_ID + " annotations");
        }
        if (!SERVICES.contains(service)) {
            throw new RejectedException("unknown control plane service: " + service);
        }
        if (!sentry.namespace().equals(pod.getMetadata().getNamespace())) {
            throw new RejectedException("control plane service in namespace '"
                    + pod.getMetadata().getNamespace() + "' which is not the control plane namespace '"
                    + sentry.namespace() + "'");
        }
        return new Expected("dapr-" + service, true);
    }

    private String configuredTrustDomain(Pod pod) throws RejectedException {
        String name = Optional.ofNullable(pod.getMetadata().getAnnotations())
                .orElse(Map.of())
                .get(CONFIGURATION);
        if (name == null) {
            return RequestChecks.DEFAULT_TRUST_DOMAIN;
        }
        GenericKubernetesResource configuration;
        try {
            configuration =
                    SentrySettings.configuration(client, pod.getMetadata().getNamespace(), name);
        } catch (RoleStartException e) {
            LOG.error("failed to get configuration \"{}\": {}", name, e.getMessage());
            throw new RejectedException("failed to get configuration");
        }
        if (configuration == null) {
            LOG.error("failed to get configuration \"{}\": it does not exist", name);
            throw new RejectedException("failed to get configuration");
        }
        Object trustDomain =
                SentrySettings.at(configuration.getAdditionalProperties(), "spec", "accessControl", "trustDomain");
        return RequestChecks.trustDomain(trustDomain == null ? "" : trustDomain.toString());
    }
}
