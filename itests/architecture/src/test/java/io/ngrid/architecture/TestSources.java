package io.ngrid.architecture;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** The tests of one module, as its sources declare them. Classes would not do, because some modules are built later, or not at all. */
final class TestSources {
    private static final Set<String> JUNIT =
            Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate");
    private static final Set<String> JQWIK = Set.of("Property", "Example");

    /** A test of itests/karaf runs the cases of Pax Exam with this call. */
    private static final Pattern JUNIT_4_RUN = Pattern.compile("JUnit4\\.run\\([^)]*");

    /** Each engine ignores the tags of the others. */
    private enum Engine {
        JUPITER,
        JQWIK,
        JUNIT_4
    }

    private record Type(CompilationUnitTree unit, ClassTree tree) {
        String name() {
            return tree.getSimpleName().toString();
        }

        boolean imports(String name) {
            return unit.getImports().stream()
                    .anyMatch(line -> line.getQualifiedIdentifier().toString().equals(name));
        }
    }

    private final List<Type> types = new ArrayList<>();
    private final Set<String> suites;
    private final Set<String> problems = new TreeSet<>();
    private final List<MethodTree> reached = new ArrayList<>();

    private TestSources(Set<String> suites) {
        this.suites = suites;
    }

    /**
     * Describes each test that no run includes, or that more than one suite would run.
     *
     * @param sources the text of each file, by its path
     * @param started matches the names of the classes that Maven starts in this module
     */
    static Set<String> problems(Map<String, String> sources, Pattern started, Set<String> suites) {
        TestSources module = new TestSources(suites);
        for (CompilationUnitTree unit : parse(sources)) {
            classes(unit.getTypeDecls()).forEach(tree -> module.types.add(new Type(unit, tree)));
        }
        for (Type type : module.types) {
            if (started.matcher(type.name()).matches() && !has(type.tree(), Modifier.ABSTRACT)) {
                module.run(type, List.of());
            }
        }
        module.types.forEach(module::reportUnreached);
        return module.problems;
    }

    /** Follows the engines: a test has its own tags, and those of its class, the superclasses and the enclosing classes. */
    private void run(Type type, List<Type> enclosing) {
        List<Type> hierarchy = new ArrayList<>();
        for (Optional<Type> next = Optional.of(type); next.isPresent(); next = superclass(next.get())) {
            hierarchy.add(next.get());
        }
        List<Type> context =
                Stream.concat(enclosing.stream(), hierarchy.stream()).toList();
        for (Type owner : hierarchy) {
            tests(owner).forEach(test -> check(type.name() + "#" + test.getName(), owner, test, context));
            classes(owner.tree().getMembers())
                    .filter(inner -> !has(inner, Modifier.STATIC) && !has(inner, Modifier.ABSTRACT))
                    .filter(inner -> annotations(inner.getModifiers(), Set.of("Nested", "Group"))
                            .findAny()
                            .isPresent())
                    .forEach(inner -> run(new Type(owner.unit(), inner), context));
            tests(owner)
                    .flatMap(test -> Manual.matches(JUNIT_4_RUN, test.toString()).stream())
                    .flatMap(call -> Manual.matches(Pattern.compile("(\\w+)\\.class"), call.group()).stream())
                    .forEach(member -> find(owner, member.group(1)).ifPresent(found -> run(found, List.of())));
        }
    }

    private void check(String name, Type owner, MethodTree test, List<Type> context) {
        reached.add(test);
        Engine engine = annotations(test.getModifiers(), JQWIK).findAny().isPresent()
                ? Engine.JQWIK
                : owner.imports("org.junit.Test") ? Engine.JUNIT_4 : Engine.JUPITER;
        Set<String> tags = new TreeSet<>(tags(name, engine, owner, test.getModifiers()));
        context.forEach(type -> tags.addAll(tags(name, engine, type, type.tree().getModifiers())));
        tags.remove("slow");
        if (!suites.containsAll(tags)) {
            tags.removeAll(suites);
            problems.add(name + " has the unknown tag " + tags);
        } else if (tags.size() > 1) {
            problems.add(name + " is in the suites " + tags);
        }
    }

    private List<String> tags(String test, Engine engine, Type owner, ModifiersTree modifiers) {
        List<String> tags = new ArrayList<>();
        for (AnnotationTree tag :
                annotations(modifiers, Set.of("Tag", "Tags", "Category")).toList()) {
            boolean isJqwik = owner.imports("net.jqwik.api.Tag");
            if (engine != (isJqwik ? Engine.JQWIK : Engine.JUPITER)) {
                problems.add(test + " has a tag that its engine ignores");
            }
            // The scripts in .ci search for exactly this form, so any other counts as unknown.
            tags.add(tag.toString().replaceFirst("^@Tag\\((?:value = )?\"(\\w+)\"\\)$", "$1"));
        }
        return tags;
    }

    private void reportUnreached(Type type) {
        tests(type)
                .filter(test -> !reached.contains(test))
                .forEach(test -> problems.add(type.name() + "#" + test.getName() + " never runs"));
        classes(type.tree().getMembers()).forEach(inner -> reportUnreached(new Type(type.unit(), inner)));
    }

    private Optional<Type> superclass(Type type) {
        return Optional.ofNullable(type.tree().getExtendsClause())
                .flatMap(parent -> find(type, parent.toString().replaceFirst("<.*", "")));
    }

    private Optional<Type> find(Type user, String name) {
        Stream<Type> nested = classes(user.unit().getTypeDecls())
                .flatMap(outer -> classes(outer.getMembers()))
                .map(tree -> new Type(user.unit(), tree));
        return Stream.concat(nested, types.stream())
                .filter(type -> type.name().equals(name))
                .filter(type -> packageOf(type).equals(packageOf(user)) || user.imports(packageOf(type) + "." + name))
                .findFirst();
    }

    private static String packageOf(Type type) {
        return String.valueOf(type.unit().getPackageName());
    }

    private static Stream<MethodTree> tests(Type type) {
        return type.tree().getMembers().stream()
                .filter(MethodTree.class::isInstance)
                .map(MethodTree.class::cast)
                .filter(method -> Stream.of(JUNIT, JQWIK)
                        .flatMap(names -> annotations(method.getModifiers(), names))
                        .findAny()
                        .isPresent());
    }

    private static Stream<ClassTree> classes(List<? extends Tree> members) {
        return members.stream().filter(ClassTree.class::isInstance).map(ClassTree.class::cast);
    }

    private static boolean has(ClassTree tree, Modifier modifier) {
        return tree.getModifiers().getFlags().contains(modifier);
    }

    private static Stream<? extends AnnotationTree> annotations(ModifiersTree modifiers, Set<String> names) {
        return modifiers.getAnnotations().stream()
                .filter(annotation ->
                        names.contains(annotation.getAnnotationType().toString().replaceFirst(".*\\.", "")));
    }

    private static Iterable<? extends CompilationUnitTree> parse(Map<String, String> sources) {
        List<JavaFileObject> files = new ArrayList<>();
        sources.forEach((path, text) ->
                files.add(new SimpleJavaFileObject(URI.create("source:/" + path), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return text;
                    }
                }));
        try {
            return ((JavacTask) ToolProvider.getSystemJavaCompiler()
                            .getTask(null, null, null, List.of("-proc:none"), null, files))
                    .parse();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
