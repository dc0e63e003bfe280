package dev.inlay.test;

import dev.inlay.internal.workflow.typed.BeanWorkflows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.ResourcePatternResolver;

/**
 * A test bean that checks whether changed workflow code is still compatible with workflows that are already running. It
 * is available with {@link InlayTest @InlayTest} or {@link AutoConfigureInlay @AutoConfigureInlay}.
 */
public final class TestWorkflows {

    private final ObjectProvider<BeanWorkflows> workflows;
    private final ResourcePatternResolver resources;

    TestWorkflows(ObjectProvider<BeanWorkflows> workflows, ResourcePatternResolver resources) {
        this.workflows = workflows;
        this.resources = resources;
    }

    /**
     * Asserts that the current code can replay recorded histories, so that deploying it would not stall those
     * workflows. No activity runs. The command {@code inlay workflow export} records a history.
     *
     * @param locations a Spring resource pattern, such as {@code classpath:histories/order-*.json}
     * @throws AssertionError if a history does not match the code, or if no file matches the pattern or a file cannot
     *     be read. The message names each mismatching file and the step at which it differs
     */
    public void assertReplays(String locations) {
        List<String> mismatches = new ArrayList<>();
        try {
            Resource[] files = resources.getResources(locations);
            if (files.length == 0) {
                throw new AssertionError("there is no history at " + locations);
            }
            for (Resource file : files) {
                String mismatch = workflows.getObject().replay(file.getContentAsByteArray());
                if (mismatch != null) {
                    mismatches.add(file.getFilename() + ": " + mismatch);
                }
            }
        } catch (IOException e) {
            throw new AssertionError("the histories at " + locations + " cannot be read: " + e.getMessage(), e);
        }
        if (!mismatches.isEmpty()) {
            throw new AssertionError("the code would stall these workflows:\n" + String.join("\n", mismatches));
        }
    }
}
