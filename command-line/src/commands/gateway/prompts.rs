//! The interactive prompts of `palette-maas gateway init`.

use lifecycle_driver::gateway::{AnswerKind, Choice, GatewayQuestion, Reply};
use sdk_transport::Error;
use sdk_transport::text::OneLine;
use serde_json::{Value, json};

use crate::invocation::ExitReason;
use crate::output::{escape_control_chars, prompt_for_line};

/// Shows a question and its choices, and reads the reply.
pub(crate) async fn prompt_for_wizard_answer(question: GatewayQuestion) -> Result<Reply, Error> {
    log_lines!(
        "\n{}\n  {}",
        OneLine(&question.text),
        OneLine(&question.explanation)
    );
    for problem in &question.problems {
        log_lines!("{}", problem.report());
    }

    let is_numbered = can_select_choice_by_number(&question);
    for (number, choice) in (1..).zip(&question.choices) {
        let marker = if is_numbered {
            format!("{number})")
        } else {
            "-".to_owned()
        };
        log!(
            "  {marker} {}  {}",
            escape_control_chars(&format_value_as_user_input(&choice.value)),
            choice.detail
        );
    }

    let prompt = format!(
        "[{}] > ",
        escape_control_chars(&format_value_as_user_input(&question.proposal))
    );
    let answer = match prompt_for_line(&prompt).await {
        Ok(answer) => answer,
        Err(ExitReason::Failed(error)) => return Err(error),
        Err(ExitReason::Exit(_)) => String::new(),
    };
    // Input that ends with Ctrl-D has no line break.
    if !answer.ends_with('\n') {
        let message = "input ended before all prompts were answered";
        return Err(Error::invalid_input(message));
    }
    Ok(parse_wizard_answer(&question, answer.trim()))
}

/// Whether choices can be selected by number. That would be ambiguous for free text, or if a choice is itself a number.
fn can_select_choice_by_number(question: &GatewayQuestion) -> bool {
    let is_number = |choice: &Choice| {
        format_value_as_user_input(&choice.value)
            .parse::<f64>()
            .is_ok()
    };
    question.kind != AnswerKind::Text && !question.choices.iter().any(is_number)
}

fn parse_wizard_answer(question: &GatewayQuestion, answer: &str) -> Reply {
    match answer {
        "<" => return Reply::Back,
        "" => return Reply::Answer(question.proposal.clone()),
        _ => {}
    }

    let chosen = |word: &str| {
        let place = if can_select_choice_by_number(question) {
            word.parse::<usize>().ok()
        } else {
            None
        };
        let choices = &question.choices;
        let choice = match place.and_then(|place| place.checked_sub(1)) {
            Some(place) => choices.get(place),
            None => choices
                .iter()
                .find(|choice| format_value_as_user_input(&choice.value) == word),
        };
        choice.map_or_else(|| json!(word), |choice| choice.value.clone())
    };

    Reply::Answer(match question.kind {
        AnswerKind::YesNo => match &*answer.to_lowercase() {
            "y" | "yes" => json!(true),
            "n" | "no" => json!(false),
            _ => json!(answer),
        },
        AnswerKind::Texts | AnswerKind::Several => {
            answer.split(',').map(|word| chosen(word.trim())).collect()
        }
        AnswerKind::Text => json!(answer),
        AnswerKind::One => chosen(answer),
        AnswerKind::Secret => match (answer.strip_prefix("env:"), answer.strip_prefix('@')) {
            (Some(name), _) => json!({ "env": name }),
            (None, Some(file)) => json!({ "file": file }),
            (None, None) => chosen(answer),
        },
    })
}

/// Formats a value as the user would type it. A secret reference becomes `env:NAME` or `@FILE`.
fn format_value_as_user_input(value: &Value) -> String {
    match value {
        Value::Object(place) => match (&place.get("env"), &place.get("file")) {
            (Some(Value::String(name)), _) => format!("env:{name}"),
            (_, Some(Value::String(file))) => format!("@{file}"),
            _ => value.to_string(),
        },
        Value::Null => String::new(),
        Value::Bool(value) => if *value { "y" } else { "n" }.to_owned(),
        Value::String(text) => text.clone(),
        Value::Array(items) => items
            .iter()
            .map(format_value_as_user_input)
            .collect::<Vec<_>>()
            .join(", "),
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_answer_to_test_question(kind: &str, choices: &Value, typed: &str) -> Value {
        let choices = choices.as_array().unwrap().iter();
        let choices: Vec<Value> = choices.map(|value| json!({"value": value})).collect();
        let question =
            json!({"path": "/x", "text": "", "explanation": "", "kind": kind, "choices": choices});
        match parse_wizard_answer(&serde_json::from_value(question).unwrap(), typed) {
            Reply::Answer(answer) => answer,
            Reply::Back => panic!("unexpected Reply::Back"),
        }
    }

    #[test]
    fn typed_number_selects_a_menu_entry_unless_the_entries_are_numbers() {
        let pools = json!(["default", "storage"]);
        assert_eq!(parse_answer_to_test_question("one", &pools, "2"), "storage");
        assert_eq!(
            parse_answer_to_test_question("one", &pools, "storage"),
            "storage"
        );
        assert_eq!(parse_answer_to_test_question("one", &pools, "3"), "3");
        assert_eq!(
            parse_answer_to_test_question("several", &pools, "2, default"),
            json!(["storage", "default"])
        );

        assert_eq!(parse_answer_to_test_question("text", &json!([]), "2"), "2");
        assert_eq!(
            parse_answer_to_test_question("yes_no", &json!([]), "Yes"),
            true
        );

        let places = json!([{"env": "KEY"}, "prompt"]);
        assert_eq!(
            parse_answer_to_test_question("secret", &places, "1"),
            json!({"env": "KEY"})
        );
        assert_eq!(
            parse_answer_to_test_question("secret", &places, "@key"),
            json!({"file": "key"})
        );

        // Sizes are numbers, and a pool can have a numeric name.
        assert_eq!(parse_answer_to_test_question("one", &json!([1, 3]), "3"), 3);
        assert_eq!(
            parse_answer_to_test_question("one", &json!([1, 3]), "2"),
            "2"
        );
        assert_eq!(
            parse_answer_to_test_question("one", &json!(["default", "1"]), "1"),
            "1"
        );
    }
}
