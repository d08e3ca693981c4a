package io.ngrid.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the methods that would ignore a new subtype of a sealed type. ArchUnit cannot, because it reads no casts or switches. */
final class SealedDispatch {
    /** A method may single out this many subtypes without a switch. */
    private static final int MAX_PATTERNS = 2;

    private final Set<ClassDesc> sealedTypes = new HashSet<>();

    /** The names of the sealed supertypes of each class, direct or not. */
    private final Map<ClassDesc, Set<String>> sealedSupertypes = new HashMap<>();

    SealedDispatch(Collection<JavaClass> classes) {
        for (JavaClass type : classes) {
            if (!type.isEnum() && type.isSealed()) {
                sealedTypes.add(ClassDesc.of(type.getName()));
                for (JavaClass subtype : type.getAllSubclasses()) {
                    sealedSupertypes
                            .computeIfAbsent(ClassDesc.of(subtype.getName()), _ -> new TreeSet<>())
                            .add(type.getName());
                }
            }
        }
    }

    /** One sentence for each violation. */
    List<String> violationsOf(JavaClass type) {
        List<String> found = new ArrayList<>();
        for (MethodModel method : methods(type)) {
            String name = type.getName() + "." + method.methodName().stringValue();
            List<CodeElement> code =
                    method.code().map(model -> model.elementList()).orElse(List.of());
            if (hasChain(code)) {
                found.add(name + " has a chain of instanceof patterns over a sealed type");
            }
            if (hasDefault(code)) {
                found.add(name + " has a switch with a default over a sealed type");
            }
        }
        return found;
    }

    private static List<MethodModel> methods(JavaClass type) {
        try (InputStream bytes = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            return ClassFile.of().parse(bytes.readAllBytes()).methods();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean hasChain(List<CodeElement> code) {
        return patterns(code).stream()
                .flatMap(pattern -> sealedSupertypesOf(pattern).stream())
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()))
                .values()
                .stream()
                .anyMatch(count -> count > MAX_PATTERNS);
    }

    /** A pattern is compiled to a test, a jump, a load and a cast. A test alone is only a condition. */
    private static Set<ClassDesc> patterns(List<CodeElement> code) {
        List<CodeElement> instructions =
                code.stream().filter(Instruction.class::isInstance).toList();
        Set<ClassDesc> types = new HashSet<>();
        for (int i = 0; i + 3 < instructions.size(); i++) {
            if (instructions.get(i) instanceof TypeCheckInstruction test
                    && test.opcode() == Opcode.INSTANCEOF
                    && instructions.get(i + 3) instanceof TypeCheckInstruction cast
                    && cast.opcode() == Opcode.CHECKCAST) {
                types.add(cast.type().asSymbol());
            }
        }
        return types;
    }

    /** The compiler gives an exhaustive switch a default that throws a {@link MatchException}. */
    private boolean hasDefault(List<CodeElement> code) {
        for (int i = 0; i < code.size(); i++) {
            if (code.get(i) instanceof InvokeDynamicInstruction call
                    && call.name().equalsString("typeSwitch")
                    && sealedTypes.contains(call.typeSymbol().parameterType(0))
                    && !(firstOfDefault(code, i) instanceof NewObjectInstruction created
                            && created.className().asSymbol().equals(ClassDesc.of(MatchException.class.getName())))) {
                return true;
            }
        }
        return false;
    }

    private Set<String> sealedSupertypesOf(ClassDesc type) {
        return sealedSupertypes.getOrDefault(type, Set.of());
    }

    /** The first instruction of the default of the switch that follows a position. */
    private static Instruction firstOfDefault(List<CodeElement> code, int position) {
        Instruction jump = instructionFrom(code, position + 1);
        Label target = jump instanceof TableSwitchInstruction table
                ? table.defaultTarget()
                : ((LookupSwitchInstruction) jump).defaultTarget();
        int start = position;
        while (!(code.get(start) instanceof LabelTarget label && label.label().equals(target))) {
            start++;
        }
        return instructionFrom(code, start);
    }

    private static Instruction instructionFrom(List<CodeElement> code, int position) {
        return code.get(position) instanceof Instruction instruction
                ? instruction
                : instructionFrom(code, position + 1);
    }
}
