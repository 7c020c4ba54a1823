//! The lines that Quorate and the adapter exchange.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Request {
    pub id: u64,
    pub op: String,
    pub cluster: u64,
    pub nodes: u64,
    pub seed: u64,
    pub steps: Vec<Step>,
}

/// Each operation sets only the fields that it needs.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Step {
    pub op: String,
    pub node: u64,
    pub target: u64,
    pub request: u64,
    pub message: usize,
    pub queue: Queue,
    pub name: String,
    pub add: Vec<u64>,
    pub remove: Vec<u64>,
}

#[derive(Clone, Copy, Default, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Queue {
    #[default]
    Disk,
    Apply,
}

#[derive(Serialize)]
pub struct Response {
    pub id: u64,
    #[serde(flatten)]
    pub outcome: Outcome,
}

#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Outcome {
    #[serde(rename = "result")]
    Value(Value),
    #[serde(rename = "result")]
    Steps(Vec<Option<StepResult>>),
    Failure(String),
    Error(String),
}

#[derive(Default, Serialize)]
pub struct StepResult {
    pub role: &'static str,
    pub epoch: u64,
    pub committed: Vec<u64>,
    pub voters: Vec<u64>,
    pub raft: RaftState,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub learners: Vec<u64>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub features: Vec<&'static str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub sent: Vec<Envelope>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub responses: Vec<ClientResponse>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub enqueued: Vec<Enqueued>,
}

#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RaftState {
    pub voted_for: u64,
    pub snapshot_index: u64,
    pub snapshot_term: u64,
    pub terms: Vec<u64>,
    pub stored_index: u64,
    pub commit_index: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub match_index: Option<BTreeMap<u64, u64>>,
}

#[derive(Serialize)]
pub struct Envelope {
    pub to: u64,
    pub label: String,
    /// An index into the cluster's list, so the message itself stays in this process.
    pub message: usize,
}

#[derive(Serialize)]
pub struct ClientResponse {
    pub request: u64,
    pub result: Value,
}

#[derive(Serialize)]
pub struct Enqueued {
    pub queue: Queue,
    pub label: &'static str,
}
