package io.myriad.interpreter.shell.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.shell.syntax.Command.Redirection;

/** Parses commands according to the POSIX shell grammar. Aliases are not supported. */
public final class ScriptParser {
    /** Reserved words that terminate a command list inside a compound command. */
    private static final Set<String> CLOSING = Set.of("then", "elif", "else", "fi", "do", "done", "esac", "}");

    private static final Word STDOUT = new Word(List.of(new Word.Part.Text("1", false)));

    private final ScriptText script;

    public ScriptParser(ScriptText script) {
        this.script = script;
    }

    /**
     * Parses the next complete command, which may span several lines. Returns null at the end of the script.
     *
     * @throws SyntaxException if it is invalid
     */
    public @Nullable Command next() {
        script.skipNewLines();
        if (script.atEnd()) {
            return null;
        }
        List<Command> commands = new ArrayList<>();
        while (addTerminated(commands) && !script.atEnd() && script.peek() != '\n') {
            // more commands follow on this line
        }
        if (!script.takeNewLine() && !script.atEnd()) {
            throw script.unexpected();
        }
        return sequence(commands);
    }

    /** Parses a command list up to a token that cannot start a command. */
    Command commands() {
        List<Command> commands = new ArrayList<>();
        script.skipNewLines();
        while (!isClosed()) {
            if (!addTerminated(commands) && script.peek() != '\n') {
                break;
            }
            script.skipNewLines();
        }
        return sequence(commands);
    }

    private static Command sequence(List<Command> commands) {
        return commands.size() == 1 ? commands.getFirst() : new Command.Sequence(List.copyOf(commands));
    }

    private boolean isClosed() {
        return script.atEnd() || script.peek() == ')' || script.peek() == ';'
                || CLOSING.stream().anyMatch(script::isAt);
    }

    /** Whether only blanks and comments remain. */
    public boolean atEnd() {
        script.skipNewLines();
        return script.atEnd();
    }

    /** Parses a command into a list. Returns whether a semicolon or an ampersand terminates it. */
    private boolean addTerminated(List<Command> commands) {
        Command command = either();
        script.skipBlanks();
        boolean background = script.take("&");
        commands.add(background ? new Command.Background(command) : command);
        script.skipBlanks();
        return background || separator();
    }

    /** Consumes a single semicolon. A double one belongs to {@code case}. */
    private boolean separator() {
        script.skipBlanks();
        boolean comes = script.peek() == ';' && script.peek(1) != ';' && script.take(";");
        script.skipBlanks();
        return comes;
    }

    private Command either() {
        Command first = pipeline();
        while (true) {
            script.skipBlanks();
            boolean afterSuccess = script.take("&&");
            if (!afterSuccess && !script.take("||")) {
                return first;
            }
            script.skipNewLines();
            first = new Command.AndOr(first, afterSuccess, pipeline());
        }
    }

    private Command pipeline() {
        script.skipBlanks();
        int negations = 0;
        while (script.takeWord("!")) {
            negations++;
            script.skipBlanks();
        }
        Command piped = piped();
        return negations == 0 ? piped : new Command.Not(negations % 2 == 1 ? piped : new Command.Not(piped));
    }

    private Command piped() {
        List<Command> commands = new ArrayList<>(List.of(command()));
        script.skipBlanks();
        while (script.peek() == '|' && script.peek(1) != '|') {
            script.next();
            script.skipNewLines();
            commands.add(command());
            script.skipBlanks();
        }
        return commands.size() == 1 ? commands.getFirst() : new Command.Pipeline(List.copyOf(commands));
    }

    private Command command() {
        script.enter();
        script.node(0);
        script.skipBlanks();
        Command command = compound();
        List<Redirection> redirections = new ArrayList<>();
        if (command == null) {
            command = simple(redirections);
        } else {
            script.skipBlanks();
            while (addRedirection(redirections)) {
                script.skipBlanks();
            }
        }
        script.leave();
        return redirections.isEmpty() ? command : new Command.Redirected(command, List.copyOf(redirections));
    }

    private @Nullable Command compound() {
        if (script.peek() == '(' && script.peek(1) == '(') {
            throw new SyntaxException("arithmetic commands are not supported", false);
        } else if (script.take("(")) {
            Command body = body();
            expect(")");
            return new Command.Subshell(body);
        } else if (script.takeWord("{")) {
            Command body = body();
            expect("}");
            return body;
        } else if (script.takeWord("if")) {
            return condition();
        } else if (script.isAt("while") || script.isAt("until")) {
            boolean until = !script.takeWord("while") && script.takeWord("until");
            return new Command.Loop(body(), until, loopBody());
        } else if (script.takeWord("for")) {
            return loopOverWords();
        } else if (script.takeWord("case")) {
            return choice();
        } else if (CLOSING.stream().anyMatch(script::isAt)) {
            throw script.unexpected();
        }
        return null;
    }

    /** Parses a non-empty command list. */
    private Command body() {
        Command body = commands();
        if (body instanceof Command.Sequence sequence && sequence.commands().isEmpty()) {
            throw script.unexpected();
        }
        return body;
    }

    private void expect(String word) {
        script.skipBlanks();
        if (!(word.equals(")") ? script.take(word) : script.takeWord(word))) {
            throw script.unexpected();
        }
    }

    /** Parses an {@code if} command iteratively, since it may have any number of {@code elif} branches. */
    private Command condition() {
        List<Command> conditions = new ArrayList<>();
        List<Command> branches = new ArrayList<>();
        do {
            conditions.add(body());
            expect("then");
            branches.add(body());
        } while (script.takeWord("elif"));
        Command chain = script.takeWord("else") ? body() : new Command.Sequence(List.of());
        expect("fi");
        for (int i = conditions.size() - 1; i >= 0; i--) {
            chain = new Command.If(conditions.get(i), branches.get(i), chain);
        }
        return chain;
    }

    private Command loopBody() {
        expect("do");
        Command body = body();
        expect("done");
        return body;
    }

    private Command loopOverWords() {
        script.skipBlanks();
        String variable = script.name();
        if (variable.isEmpty()) {
            throw script.unexpected();
        }
        script.skipNewLines();
        List<Word> words = null;
        if (script.takeWord("in")) {
            words = new ArrayList<>();
            script.skipBlanks();
            for (Word word = WordParser.next(script); word != null; word = WordParser.next(script)) {
                words.add(word);
                script.skipBlanks();
            }
        }
        separator();
        script.skipNewLines();
        return new Command.For(variable, words == null ? null : List.copyOf(words), loopBody());
    }

    private Word word() {
        script.skipBlanks();
        Word word = WordParser.next(script);
        if (word == null) {
            throw script.unexpected();
        }
        return word;
    }

    private Command choice() {
        Word subject = word();
        script.skipNewLines();
        expect("in");
        script.skipNewLines();
        List<Command.Branch> branches = new ArrayList<>();
        while (!script.takeWord("esac")) {
            script.take("(");
            List<Word> patterns = new ArrayList<>(List.of(word()));
            script.skipBlanks();
            while (script.take("|")) {
                patterns.add(word());
                script.skipBlanks();
            }
            expect(")");
            branches.add(new Command.Branch(List.copyOf(patterns), commands()));
            script.skipNewLines();
            if (!script.take(";;") && !script.isAt("esac")) {
                throw script.unexpected();
            }
            script.skipNewLines();
        }
        return new Command.Case(subject, List.copyOf(branches));
    }

    /** Parses a simple command or a function definition. */
    private Command simple(List<Redirection> redirections) {
        List<Command.Assignment> assignments = new ArrayList<>();
        List<Word> words = new ArrayList<>();
        while (true) {
            script.skipBlanks();
            if (addRedirection(redirections)) {
                continue;
            }
            Word word = WordParser.next(script);
            if (word == null) {
                break;
            }
            Command.Assignment assignment = words.isEmpty() ? assignment(word) : null;
            if (assignment != null) {
                assignments.add(assignment);
            } else {
                words.add(word);
            }
            if (words.size() == 1 && assignments.isEmpty() && script.peek() == '(') {
                return function(word.literal());
            }
        }
        if (words.isEmpty() && assignments.isEmpty() && redirections.isEmpty()) {
            throw script.unexpected();
        }
        return new Command.Simple(List.copyOf(assignments), List.copyOf(words));
    }

    private Command function(String name) {
        script.take("(");
        script.skipBlanks();
        if (!ScriptText.isName(name) || !script.take(")")) {
            throw script.unexpected();
        }
        script.skipNewLines();
        long mark = script.budget.mark();
        script.node(name.length());
        Command body = command();
        return new Command.Function(name, body, script.budget.mark() - mark);
    }

    private static Command.@Nullable Assignment assignment(Word word) {
        if (word.parts().isEmpty() || !(word.parts().getFirst() instanceof Word.Part.Text text) || text.quoted()) {
            return null;
        }
        String name = text.text().substring(0, Math.max(0, text.text().indexOf('=')));
        if (!ScriptText.isName(name)) {
            return null;
        }
        List<Word.Part> value = new ArrayList<>(word.parts());
        value.set(0, new Word.Part.Text(text.text().substring(name.length() + 1), false));
        return new Command.Assignment(name, new Word(List.copyOf(value)));
    }

    /** Parses a redirection into a list, if one comes next. {@code &>} redirects both stdout and stderr. */
    private boolean addRedirection(List<Redirection> redirections) {
        boolean both = script.peek() == '&' && script.peek(1) == '>' && script.take("&");
        Redirection redirection = redirection();
        if (redirection != null) {
            redirections.add(redirection);
        }
        if (both) {
            redirections.add(new Redirection(2, Redirection.Kind.DUPLICATE, STDOUT));
        }
        return redirection != null;
    }

    private @Nullable Redirection redirection() {
        int digits = Character.isDigit(script.peek()) ? 1 : 0;
        char sign = script.peek(digits);
        if (sign != '<' && sign != '>') {
            return null;
        }
        int descriptor = digits == 1 ? script.next() - '0' : sign == '<' ? 0 : 1;
        if (script.take("<<")) {
            boolean withoutTabs = script.take("-");
            return new Redirection(descriptor, Redirection.Kind.DOCUMENT, document(word(), withoutTabs));
        }
        Redirection.Kind kind;
        if (script.take(">&") || script.take("<&")) {
            kind = Redirection.Kind.DUPLICATE;
        } else if (script.take(">>")) {
            kind = Redirection.Kind.APPEND;
        } else if (script.take(">|") || script.take(">")) {
            kind = Redirection.Kind.WRITE;
        } else {
            script.next();
            kind = Redirection.Kind.READ;
        }
        return new Redirection(descriptor, kind, word());
    }

    /** Parses a here-document. It is not expanded if any part of the delimiter is quoted. */
    private Word document(Word endMark, boolean withoutTabs) {
        StringBuilder mark = new StringBuilder();
        boolean quoted = false;
        for (Word.Part part : endMark.parts()) {
            if (!(part instanceof Word.Part.Text text)) {
                throw script.unexpected();
            }
            mark.append(text.text());
            quoted |= text.quoted();
        }
        String document = script.document(mark.toString(), withoutTabs);
        return quoted
                ? new Word(List.of(new Word.Part.Text(document, true)))
                : WordParser.document(script.part(document));
    }
}
