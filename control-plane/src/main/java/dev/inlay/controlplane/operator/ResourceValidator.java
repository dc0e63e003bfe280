package dev.inlay.controlplane.operator;

import dev.inlay.controlplane.annotation.Annotation;
import dev.inlay.internal.component.SimilarNames;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds errors in a resource, as far as that is possible without starting it. */
final class ResourceValidator {

    /** A type with more differences than this is not a typo but a custom type. */
    private static final int MAX_TYPO_DISTANCE = 2;

    private static final Set<String> TYPES = readTypes();

    private final SecretResolver secrets;

    ResourceValidator(SecretResolver secrets) {
        this.secrets = secrets;
    }

    /** Returns the errors, each with a suggestion. Blocks. */
    List<String> validate(ServedKind kind, GenericKubernetesResource resource) {
        List<String> errors = new ArrayList<>();
        if (kind == ServedKind.COMPONENT) {
            validateType(resource, errors);
        }
        try {
            secrets.resolve(kind, resource);
        } catch (SecretResolver.SecretUnavailableException e) {
            errors.add(String.valueOf(e.getMessage()));
        }
        return errors;
    }

    private static void validateType(GenericKubernetesResource component, List<String> errors) {
        Object type = component.get("spec", "type");
        Map<String, String> annotations = component.getMetadata().getAnnotations();
        if (!(type instanceof String text)
                || TYPES.contains(text)
                || (annotations != null && annotations.containsKey(Annotation.COMPONENT_CONTAINER.key()))) {
            return;
        }
        String suggestion = SimilarNames.find(text, TYPES, MAX_TYPO_DISTANCE);
        if (suggestion != null) {
            errors.add("spec.type is '" + text + "', which is unknown (did you mean " + suggestion
                    + "?). Running applications keep the previous component; new ones do not start");
        }
    }

    private static Set<String> readTypes() {
        InputStream file = Objects.requireNonNull(ResourceValidator.class.getResourceAsStream("component-types.txt"));
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(file, StandardCharsets.UTF_8))) {
            return lines.lines().collect(Collectors.toUnmodifiableSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
