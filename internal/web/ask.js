// Predict mode: the page stops before a step that decides something, and asks what will happen.
import {make} from './parts.js';
import {instant} from './time.js';

/** The questions of one run and the answers so far. */
export class Quiz {
  /** @param {any} run @param {(step: number) => void} onAnswer is told the step whose question was answered */
  constructor(run, onAnswer) {
    this.run = run;
    this.onAnswer = onAnswer;
    /** @type {Map<number, number>} the choice by step; -1 where somebody only looked */
    this.answers = new Map();
    this.total = run.steps.filter((step) => step.ask).length;
    this.element = make('div', {class: 'quiz', 'aria-live': 'polite'});
  }

  /** Tells whether a question is left. */
  open() {
    return this.answers.size < this.total;
  }

  /** Gives the furthest step that may be shown: the one before the first open question. */
  limit() {
    const open = this.run.steps.findIndex((step, i) => step.ask && !this.answers.has(i));
    return open < 0 ? this.run.steps.length - 1 : open - 1;
  }

  /** Asks for what comes after a step, or says how its own question was answered. */
  show(step) {
    const {steps} = this.run, next = steps[step + 1];
    const parts = [];
    if (this.answers.has(step)) parts.push(this.told(steps[step].ask, this.answers.get(step)));
    if (next?.ask && !this.answers.has(step + 1)) parts.push(this.question(next, step + 1));
    if (!next && this.total > 0) parts.push(this.score());
    this.element.replaceChildren(...parts);
  }

  question(step, at) {
    const choices = make('div', {class: 'choices'});
    step.ask.choices.forEach((choice, i) => {
      const button = make('button', {type: 'button'}, make('kbd', {}, String(i + 1)), ' ', choice);
      button.addEventListener('click', () => this.answer(at, i));
      choices.append(button);
    });
    const look = make('button', {type: 'button', class: 'quiet'}, 'Show me');
    look.addEventListener('click', () => this.answer(at, -1));
    choices.append(look);
    return make('div', {class: 'question', role: 'group', 'aria-label': 'question'},
      make('p', {}, make('span', {class: 'when'}, instant(step.t, this.run.unit)), ' ', make('strong', {}, step.ask.text)), choices);
  }

  told(ask, choice) {
    const right = choice === ask.right;
    const verdict = choice < 0 ? 'The answer: ' : right ? 'Right: ' : `Not ${ask.choices[choice]}, but `;
    return make('p', {class: 'answer ' + (choice < 0 ? '' : right ? 'good' : 'bad')}, verdict, make('strong', {}, ask.choices[ask.right]));
  }

  score() {
    const right = [...this.answers].filter(([step, choice]) => this.run.steps[step].ask.right === choice).length;
    return make('p', {class: 'score'}, make('strong', {}, `${right} of ${this.total}`), ' predicted right.');
  }

  answer(step, choice) {
    this.answers.set(step, choice);
    this.onAnswer(step);
  }

  /** Takes a key that chooses an answer. */
  key(key) {
    const buttons = this.element.querySelectorAll('.choices button:not(.quiet)');
    const button = buttons[Number(key) - 1];
    if (!(button instanceof HTMLElement)) return false;
    button.click();
    return true;
  }

  /** Leads to the open question. */
  focus() {
    const button = this.element.querySelector('.choices button');
    if (button instanceof HTMLElement) button.focus();
  }
}
