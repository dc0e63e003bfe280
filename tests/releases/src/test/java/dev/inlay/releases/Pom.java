package dev.inlay.releases;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The {@code pom.xml} of a module as it is written, without what it inherits and without profiles. */
record Pom(Path folder, Node project) {

    static final String REVISION = "${revision}";

    static Pom of(Path folder) {
        try {
            return new Pom(
                    folder,
                    DocumentBuilderFactory.newInstance()
                            .newDocumentBuilder()
                            .parse(folder.resolve("pom.xml").toFile())
                            .getDocumentElement());
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new IllegalStateException("cannot read the pom.xml in " + folder, e);
        }
    }

    String artifactId() {
        return text(project, "artifactId");
    }

    String version() {
        return text(project, "version").replace(REVISION, property("revision"));
    }

    boolean hasJar() {
        return !text(project, "packaging").equals("pom");
    }

    /** Empty if the module does not set it. */
    String property(String name) {
        return text(project, "properties", name);
    }

    /** This module and all modules below it. */
    Stream<Pom> withModules() {
        return Stream.concat(Stream.of(this), find(project, "modules", "module").flatMap(module -> of(folder.resolve(
                        module.getTextContent()))
                .withModules()));
    }

    /** The dependencies as {@code group:artifact}. */
    List<String> dependencies(boolean includingTests) {
        return find(project, "dependencies", "dependency")
                .filter(dependency ->
                        includingTests || !text(dependency, "scope").equals("test"))
                .map(dependency -> text(dependency, "groupId") + ":" + text(dependency, "artifactId"))
                .toList();
    }

    private static String text(Node parent, String... path) {
        return find(parent, path).map(Node::getTextContent).findFirst().orElse("");
    }

    private static Stream<Node> find(Node parent, String... path) {
        Stream<Node> nodes = Stream.of(parent);
        for (String name : path) {
            nodes = nodes.flatMap(Pom::children)
                    .filter(child -> child.getNodeName().equals(name));
        }
        return nodes;
    }

    private static Stream<Node> children(Node parent) {
        NodeList children = parent.getChildNodes();
        return IntStream.range(0, children.getLength()).mapToObj(children::item);
    }
}
