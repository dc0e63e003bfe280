package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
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
        resolver.setPrefix(Templates.class.getPackageName().replace('.', '/') + "/");
        resolver.setSuffix(".html");
        resolver.setTemplateMode(TemplateMode.HTML);
        // The default is that of the system, which containers often do not set.
        resolver.setCharacterEncoding(StandardCharsets.UTF_8.name());
        resolver.setCacheable(true);
        engine.setTemplateResolver(resolver);
        engine.addDialect(new LinksAndForms.Dialect());
    }

    /**
     * The whole page.
     *
     * @param visit null if it is not known who sees the page
     * @param root precedes the path of each link
     */
    String page(String name, Object model, Access.@Nullable Visit visit, String root) {
        return process(() -> engine.process(LAYOUT, context(name, model, visit, root)));
    }

    /** Only the part of the page that changes. */
    String content(String name, Object model, Access.@Nullable Visit visit, String root) {
        return process(() -> engine.process(name, Set.of(CONTENT), context(name, model, visit, root)));
    }

    private static String process(Supplier<String> template) {
        try {
            return template.get();
        } catch (LinkageError e) {
            // Reactor does not pass this kind on, so the request would never be answered.
            throw new IllegalStateException(
                    "Thymeleaf cannot be used: " + e
                            + " (expected: the version of OGNL that this version of Thymeleaf names)",
                    e);
        }
    }

    private Context context(String name, Object model, Access.@Nullable Visit visit, String root) {
        Map<String, Object> content = json.convertValue(model, new TypeReference<>() {});
        Context context = new Context(Locale.ROOT, Map.of("name", name, "page", content, "t", texts));
        context.setVariable("menu", visit == null ? Set.of() : menu.apply(visit.viewer()));
        context.setVariable(LinksAndForms.ROOT, root);
        if (visit != null) {
            context.setVariable(LinksAndForms.VISIT, visit);
            context.setVariable("token", visit.formToken());
            context.setVariable("viewer", visit.viewer());
        }
        return context;
    }
}
