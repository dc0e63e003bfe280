package dev.inlay.internal.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.workflow.typed.activity.ActivityBean;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import reactor.core.publisher.Mono;

/**
 * One build of an application, with a class loader of its own, so that another build can lack its classes or have other ones of the same names. A
 * class that implements an interface with {@code @Activities} is a bean. Its constructor gets the list of effects, and a minute of virtual time.
 */
final class CompiledCode extends ClassLoader {

    private static final String IMPORTS = "import com.fasterxml.jackson.annotation.*; import dev.inlay.workflow.*;"
            + " import java.util.*; import reactor.core.publisher.Mono;\n";

    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

    /** Keeps the jars of the class path open. */
    private static final JavaFileManager FILES = COMPILER.getStandardFileManager(null, null, UTF_8);

    private static final Map<String, CompiledCode> BY_SOURCE = new ConcurrentHashMap<>();

    private final Map<String, ByteArrayOutputStream> classFiles = new TreeMap<>();

    private CompiledCode(String source, String debugOption) {
        super(CompiledCode.class.getClassLoader());
        JavaFileObject file = new SimpleJavaFileObject(URI.create("string:///Shop.java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoresErrors) {
                return IMPORTS + source;
            }
        };
        StringWriter errors = new StringWriter();
        boolean isCompiled = COMPILER.getTask(
                        errors,
                        new InMemory(),
                        null,
                        List.of("-parameters", "-proc:none", debugOption),
                        null,
                        List.of(file))
                .call();
        assertThat(isCompiled).as("%s", errors).isTrue();
    }

    static CompiledCode of(String source) {
        return of(source, "-g:lines,source");
    }

    static CompiledCode of(String source, String debugOption) {
        return BY_SOURCE.computeIfAbsent(debugOption + source, absent -> new CompiledCode(source, debugOption));
    }

    private final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {

        InMemory() {
            super(FILES);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String name, JavaFileObject.Kind kind, FileObject source) {
            return new SimpleJavaFileObject(URI.create("memory:///" + name), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return classFiles.computeIfAbsent(name, absent -> new ByteArrayOutputStream());
                }
            };
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        ByteArrayOutputStream file = classFiles.get(name);
        if (file == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, file.toByteArray(), 0, file.size());
    }

    @Override
    public InputStream getResourceAsStream(String name) {
        ByteArrayOutputStream file = classFiles.get(name.replace(".class", ""));
        return file == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(file.toByteArray());
    }

    private Class<?> type(String name) {
        try {
            return loadClass(name);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    private Stream<Class<?>> classes() {
        return classFiles.keySet().stream().<Class<?>>map(this::type).filter(each -> !each.isInterface());
    }

    List<Class<?>> workflows() {
        return classes()
                .filter(each -> each.isAnnotationPresent(Workflow.class))
                .toList();
    }

    List<ActivityBean> beans(List<String> effects, Mono<?> minute) {
        List<ActivityBean> beans = new ArrayList<>();
        classes()
                .forEach(type -> Stream.of(type.getInterfaces())
                        .filter(declaration -> declaration.isAnnotationPresent(Activities.class))
                        .forEach(declaration -> beans.add(
                                new ActivityBean(declaration, create(type, effects, minute), method -> null))));
        return beans;
    }

    private static Object create(Class<?> type, Object... arguments) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /** The calls of this build's code, with their arguments in JSON. */
    Calls calls(WorkflowClient client, String workflowInterface) {
        return new Calls(client, type(workflowInterface));
    }

    record Calls(WorkflowClient client, Class<?> type) {

        Mono<String> start(String id, String... arguments) {
            return client.start(type, id, call("run", arguments));
        }

        Mono<Void> signal(String id, String method, String... arguments) {
            return client.signal(type, id, call(method, arguments));
        }

        Mono<String> signalWithStart(String id, String method, String... runArguments) {
            return client.signalWithStart(type, StartOptions.withId(id), call("run", runArguments), call(method));
        }

        Mono<Object> update(String id, String method, String... arguments) {
            return client.update(type, id, proxy -> invoke(proxy, method, arguments));
        }

        Mono<Object> query(String id, String method) {
            return client.query(type, id, proxy -> invoke(proxy, method));
        }

        private <W> Consumer<W> call(String method, String... arguments) {
            return proxy -> invoke(proxy, method, arguments);
        }

        private Object invoke(Object proxy, String name, String... arguments) {
            Method method = Stream.of(type.getMethods())
                    .filter(each -> each.getName().equals(name))
                    .findFirst()
                    .orElseThrow();
            method.setAccessible(true);
            Object[] values = IntStream.range(0, arguments.length)
                    .mapToObj(i -> JsonCodec.standard()
                            .<Object>decode(
                                    arguments[i].replace('\'', '"').getBytes(UTF_8),
                                    method.getGenericParameterTypes()[i]))
                    .toArray();
            try {
                return method.invoke(proxy, values);
            } catch (ReflectiveOperationException e) {
                throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
            }
        }
    }
}
