package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.viewer.Access;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.thymeleaf.dialect.AbstractDialect;
import org.thymeleaf.dialect.IPostProcessorDialect;
import org.thymeleaf.engine.AbstractTemplateHandler;
import org.thymeleaf.model.AttributeValueQuotes;
import org.thymeleaf.model.ICloseElementTag;
import org.thymeleaf.model.IModelFactory;
import org.thymeleaf.model.IOpenElementTag;
import org.thymeleaf.model.IProcessableElementTag;
import org.thymeleaf.model.IStandaloneElementTag;
import org.thymeleaf.postprocessor.IPostProcessor;
import org.thymeleaf.postprocessor.PostProcessor;
import org.thymeleaf.templatemode.TemplateMode;
import org.unbescape.html.HtmlEscape;

/**
 * Adapts the output of all templates, so that none can forget it: puts the root before each path, adds the server's CSRF token to each
 * form that changes something, and disables the buttons of such forms for a reader. Thymeleaf creates one for each page.
 */
public final class LinksAndForms extends AbstractTemplateHandler {

    static final String ROOT = "root";
    static final String VISIT = "visit";

    private static final List<String> ADDRESSES = List.of("href", "src", "action");

    private boolean disablesButtons;

    static final class Dialect extends AbstractDialect implements IPostProcessorDialect {

        Dialect() {
            super("Links and forms");
        }

        @Override
        public int getDialectPostProcessorPrecedence() {
            return 0;
        }

        @Override
        public Set<IPostProcessor> getPostProcessors() {
            return Set.of(new PostProcessor(TemplateMode.HTML, LinksAndForms.class, 0));
        }
    }

    @Override
    public void handleStandaloneElement(IStandaloneElementTag tag) {
        super.handleStandaloneElement(withRoot(tag));
    }

    @Override
    public void handleOpenElement(IOpenElementTag tag) {
        String element = tag.getElementCompleteName();
        super.handleOpenElement(disablesButtons && element.equals("button") ? disabled(tag) : withRoot(tag));
        Access.Visit visit = visit();
        if (visit != null && element.equals("form") && "post".equals(tag.getAttributeValue("method"))) {
            disablesButtons = !visit.viewer().mayChange();
            visit.formFields().forEach(this::addHiddenField);
        }
    }

    @Override
    public void handleCloseElement(ICloseElementTag tag) {
        disablesButtons &= !tag.getElementCompleteName().equals("form");
        super.handleCloseElement(tag);
    }

    private Access.@Nullable Visit visit() {
        return (Access.Visit) getContext().getVariable(VISIT);
    }

    private IModelFactory factory() {
        return getContext().getModelFactory();
    }

    private <T extends IProcessableElementTag> T withRoot(T tag) {
        Object root = getContext().getVariable(ROOT);
        for (String attribute : "".equals(root) ? List.<String>of() : ADDRESSES) {
            String address = tag.getAttributeValue(attribute);
            if (address != null && address.startsWith("/")) {
                return factory().setAttribute(tag, attribute, root + address);
            }
        }
        return tag;
    }

    private IOpenElementTag disabled(IOpenElementTag button) {
        return factory()
                .setAttribute(factory().setAttribute(button, "disabled", "disabled"), "title", "You may only read");
    }

    private void addHiddenField(String name, String value) {
        Map<String, String> attributes = Map.of(
                "type", "hidden", "name", HtmlEscape.escapeHtml4Xml(name), "value", HtmlEscape.escapeHtml4Xml(value));
        super.handleStandaloneElement(
                factory().createStandaloneElementTag("input", attributes, AttributeValueQuotes.DOUBLE, false, false));
    }
}
