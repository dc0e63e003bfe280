package dev.inlay.controlplane.dashboard.page;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.controlplane.dashboard.viewer.Access;
import dev.inlay.controlplane.dashboard.viewer.Viewer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.thymeleaf.TemplateEngine;
import org.thymeleaf.context.Context;
import org.thymeleaf.templatemode.TemplateMode;
import org.thymeleaf.templateresolver.ClassLoaderTemplateResolver;

/** Renders models as HTML. Templates see what the JSON of a page contains. Blocks at the first use of a template. */
final class Templates {

    private static final String LAYOUT = "layout";
    private static final String CONTENT = "content";

    private final TemplateEngine engine = new TemplateEngine();
    private final ObjectMapper json;
    private final Texts texts;
    private final Function<Viewer, Set<String>> menu;

    Templates(ObjectMapper json, Texts texts, Function<Viewer, Set<String>> menu) {
        this.menu = menu;
        this.json = json;
        this.texts = texts;
        ClassLoaderTemplateResolver resolver = new ClassLoaderTemplateResolver(Templates.class.getClassLoader());
        resolver.setPrefix("dashboard/");
        resolver.setSuffix(".html");
        resolver.setTemplateMode(TemplateMode.HTML);
        // The default is that of the system, which containers often do not set.
        resolver.setCharacterEncoding(StandardCharsets.UTF_8.name());
        resolver.setCacheable(true);
        engine.setTemplateResolver(resolver);
    }

    /**
     * The whole page.
     *
     * @param visit null if it is not known who sees the page
     */
    String page(String name, Object model, Access.@Nullable Visit visit) {
        return engine.process(LAYOUT, context(name, model, visit));
    }

    /** Only the part of the page that changes. */
    String content(String name, Object model, Access.@Nullable Visit visit) {
        return engine.process(name, Set.of(CONTENT), context(name, model, visit));
    }

    private Context context(String name, Object model, Access.@Nullable Visit visit) {
        Map<String, Object> content = json.convertValue(model, new TypeReference<>() {});
        Context context = new Context(Locale.ROOT, Map.of("name", name, "page", content, "t", texts));
        context.setVariable("menu", visit == null ? Set.of() : menu.apply(visit.viewer()));
        if (visit != null) {
            context.setVariable("token", visit.formToken());
            context.setVariable("viewer", visit.viewer());
        }
        return context;
    }
}
