package dev.inlay.spring.internal.store;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.cluster.move.DataLocationException;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import dev.inlay.spring.internal.start.AppIdentityResolver;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;

/**
 * Keeps a renamed application from starting without its data. The state store remembers the app ids of each main class. Whoever sets
 * {@code inlay.app-id} has chosen the data, and is not refused.
 */
record RenameCheck(ConfigurableApplicationContext context) {

    void check(StoreRecords records) {
        InlayProperties properties = context.getBean(InlayProperties.class);
        StoreChoice choice = context.getBean(StoreChoice.class);
        Class<?> mainClass = AppIdentityResolver.mainClass(context);
        // Tests start one class under many names, and a control plane assigns the app id.
        if (mainClass == null
                || properties.kubernetes().enabled()
                || choice.deployment().isTest()) {
            return;
        }
        AppIdentity app = records.app();
        String main = mainClass.getName();
        String idsKey = "class/" + main;
        List<String> ids = records.read(idsKey);
        if (ids.contains(app.appId()) || choice.use().storesNothing()) {
            return;
        }
        String classKey = "id/" + app.appId();
        if (!StringUtils.hasText(properties.appId())) {
            List<String> former = ids.isEmpty() ? idsOfOtherFiles(properties, choice, app, records.key(idsKey)) : ids;
            if (!former.isEmpty()) {
                throw renamed(former, app.appId());
            }
            List<String> classes = records.read(classKey);
            if (!classes.isEmpty() && !AppIdentityResolver.hasName(context.getEnvironment())) {
                throw new DataLocationException(
                        "This application has no name, so its app id is '" + app.appId()
                                + "'. But the data of that app id belongs to " + classes.getFirst() + ".",
                        "Set spring.application.name. If that class is this application, set inlay.app-id="
                                + app.appId() + ".");
            }
        }
        records.write(classKey, List.of(main));
        records.write(
                idsKey, Stream.concat(ids.stream(), Stream.of(app.appId())).toList());
    }

    /** Each app id has a file of its own. */
    private List<String> idsOfOtherFiles(
            InlayProperties properties, StoreChoice choice, AppIdentity app, String idsKey) {
        RuntimePropertiesMapper mapper = new RuntimePropertiesMapper(properties, context.getEnvironment(), choice);
        String[] names = mapper.stateFile(app.appId()).toFile().getParentFile().list();
        return Stream.ofNullable(properties.state().path() == null ? names : null)
                .flatMap(Stream::of)
                .filter(name -> name.endsWith(".db"))
                .map(StringUtils::stripFilenameExtension)
                .filter(id -> !id.equals(app.appId()))
                .filter(id -> {
                    LocalFiles files = new LocalFiles(properties, mapper, new AppIdentity(id, app.namespace()));
                    return files.hasStateAndKey(idsKey);
                })
                .toList();
    }

    private static DataLocationException renamed(List<String> former, String present) {
        return new DataLocationException(
                "This application has stored its data under the app id '" + String.join("' or '", former)
                        + "', and would not find it under its new name '" + present + "'.",
                "To keep the data, set inlay.app-id=" + String.join(" or ", former)
                        + ".\nTo run a separate application, set inlay.app-id=" + present + ".");
    }
}
