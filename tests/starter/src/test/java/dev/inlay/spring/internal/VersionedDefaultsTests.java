package dev.inlay.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.VersionedDefaults.Change;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** The contexts have only the properties, and no runtime. */
class VersionedDefaultsTests {

    private static final String JOBS = "inlay.outbox.jobs";
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(inlay\\.\\S+)` \\| (\\d+) \\| `(.*?)` \\|");

    @EnableConfigurationProperties(InlayProperties.class)
    @Import(VersionedDefaults.class)
    static class Application {}

    @PropertySource("${file}")
    static class WithFile {}

    private final ApplicationContextRunner runner =
            new ApplicationContextRunner().withUserConfiguration(Application.class);

    private static void assertJobs(ApplicationContext context, boolean value, boolean isExplicit) {
        assertThat(context.getBean(InlayProperties.class).outbox().jobs()).isEqualTo(value);
        assertThat(VersionedDefaults.isExplicit(context.getEnvironment(), JOBS)).isEqualTo(isExplicit);
    }

    @Test
    void the_manual_lists_exactly_the_defaults_that_a_version_changes() throws IOException {
        List<Change> listed = ROW.matcher(Files.readString(Path.of("../../docs/upgrading.md")))
                .results()
                .map(row -> new Change(Integer.parseInt(row.group(2)), row.group(1), row.group(3)))
                .toList();

        assertThat(VersionedDefaults.CHANGES)
                .containsExactlyElementsOf(listed)
                .isSortedAccordingTo(Comparator.comparingInt(Change::version));
    }

    @Test
    void a_released_version_gets_no_further_default() {
        assertThat(VersionedDefaults.CHANGES)
                .filteredOn(change -> change.version() <= 2)
                .hasSize(12);
    }

    @Test
    void version_3_includes_the_defaults_of_version_2() {
        runner.withPropertyValues("inlay.defaults=3").run(context -> assertJobs(context, true, false));
    }

    @Test
    void each_row_changes_an_ordinary_property() {
        assertThat(bind(Map.of())).isEqualTo(bind(Map.of("inlay.unknown", "true")));
        assertThat(VersionedDefaults.CHANGES)
                .allSatisfy(change -> assertThat(bind(Map.of(change.property(), change.value())))
                        .isNotEqualTo(bind(Map.of())));
    }

    @Test
    void a_negative_wait_for_an_activity_is_refused() {
        runner.withPropertyValues("inlay.workflows.activity-stop-timeout=-1s")
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("0s for no wait"));
    }

    @Test
    void a_compact_history_is_refused_where_daprd_may_take_over() {
        runner.withPropertyValues("inlay.workflows.compact-history=true", "inlay.workflows.dapr-reminders=true")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("daprd cannot read a compact history"));
    }

    @Test
    void version_3_compacts_histories_unless_daprd_may_take_over() {
        for (boolean hasDaprd : List.of(false, true)) {
            runner.withPropertyValues("inlay.defaults=3", "inlay.workflows.dapr-reminders=" + hasDaprd)
                    .run(context -> assertThat(context.getBean(InlayProperties.class)
                                    .workflows()
                                    .compactHistory())
                            .isEqualTo(!hasDaprd));
        }
    }

    private static InlayProperties bind(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties)).bindOrCreate("inlay", InlayProperties.class);
    }

    @Test
    void only_a_context_that_selects_version_2_gets_its_defaults() {
        runner.run(context -> assertJobs(context, false, false));
        runner.withPropertyValues("inlay.defaults=2").run(parent -> {
            assertJobs(parent, true, false);
            runner.withParent(parent)
                    .withPropertyValues("inlay.defaults=1")
                    .run(child -> assertJobs(child, false, false));
        });
    }

    @Test
    void environment_variables_select_the_version_and_override_its_defaults() {
        withVariables(Map.of("INLAY_DEFAULTS", "2")).run(context -> assertJobs(context, true, false));
        withVariables(Map.of("INLAY_DEFAULTS", "2", "INLAY_OUTBOX_JOBS", "false"))
                .run(context -> assertJobs(context, false, true));
    }

    private ApplicationContextRunner withVariables(Map<String, Object> variables) {
        return runner.withInitializer(context -> context.getEnvironment()
                .getPropertySources()
                .addLast(new SystemEnvironmentPropertySource("systemEnvironment", variables)));
    }

    @Test
    void the_sources_of_the_lowest_precedence_select_the_version_and_override_its_defaults(@TempDir Path folder)
            throws IOException {
        try (var selectedInFile = start(folder, "inlay.defaults=2", "other=1");
                var selectedInCode = start(folder, "", "inlay.defaults=2");
                var overriddenInFile = start(folder, JOBS + "=false", "inlay.defaults=2");
                var overriddenInCode = start(folder, "inlay.defaults=2", JOBS + "=false")) {
            assertJobs(selectedInFile, true, false);
            assertJobs(selectedInCode, true, false);
            assertJobs(overriddenInFile, false, true);
            assertJobs(overriddenInCode, false, true);
        }
    }

    private static ConfigurableApplicationContext start(Path folder, String inFile, String defaultProperty)
            throws IOException {
        Path file = Files.writeString(folder.resolve("own.properties"), inFile);
        return new SpringApplicationBuilder(Application.class, WithFile.class)
                .web(WebApplicationType.NONE)
                .properties(defaultProperty, "spring.main.banner-mode=off")
                .run("--file=" + file.toUri());
    }

    @Nested
    @SpringJUnitConfig(Application.class)
    class WithDynamicProperties {

        @DynamicPropertySource
        static void select(DynamicPropertyRegistry properties) {
            properties.add("inlay.defaults", () -> 2);
        }

        @Test
        void a_test_selects_the_version(ApplicationContext context) {
            assertJobs(context, true, false);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "4", "latest", ""})
    void an_unknown_version_stops_the_start_with_cause_and_fix(String version) {
        runner.withPropertyValues("inlay.defaults=" + version).run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll("inlay.defaults", "'" + version + "'", "no such version", "Set it to 3"));
    }
}
